// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.containers;

import dev.hearsay.testkit.containers.HearsayImage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.utility.MountableFile;

/** A stand-in for a database, and for an application that needs it, without another image. */
final class Database {
  private static final int PORT = 5432;
  private static final String READY = "ready";

  private Database() {}

  /** Returns a container that accepts connections at {@code db:5432}. */
  static GenericContainer<?> server() {
    return container("server").withNetworkAliases("db");
  }

  /** Returns a container that starts only if it can connect to the {@link #server}. */
  static GenericContainer<?> client() {
    return container("client");
  }

  private static GenericContainer<?> container(String role) {
    String name = Program.class.getName();
    String file = name.replace('.', '/') + ".class";
    return new GenericContainer<>(HearsayImage.local())
        .withCopyFileToContainer(MountableFile.forClasspathResource(file), "/program/" + file)
        .withCreateContainerCmdModifier(
            create -> create.withEntrypoint("java", "-Xmx16m", "-cp", "/program", name, role))
        .waitingFor(Wait.forLogMessage(READY + "\n", 1));
  }

  /** The program in both containers. */
  public static final class Program {
    private Program() {}

    public static void main(String[] args) throws IOException {
      if (args[0].equals("client")) {
        new Socket(InetAddress.getAllByName("db")[0], PORT).close();
      }
      try (ServerSocket server = new ServerSocket(PORT)) {
        System.out.println(READY);
        while (true) {
          server.accept().close();
        }
      }
    }
  }
}
