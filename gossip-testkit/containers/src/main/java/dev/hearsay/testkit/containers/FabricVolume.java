// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.testcontainers.containers.ContainerState;
import org.testcontainers.images.builder.Transferable;

/**
 * The volume that Fabric images declare for their configuration and keys. Testcontainers unpacks
 * each copied file from the container's root directory. Before the container starts, Podman then
 * puts the file underneath the volume, where the volume hides it.
 */
final class FabricVolume {
  private FabricVolume() {}

  /** Returns whether the container has the volume, and a path is inside it. */
  static boolean contains(ContainerState container, String path) {
    return path.startsWith(NodeSetup.FOLDER)
        && !path.equals(NodeSetup.FOLDER)
        && !path.contains("/../")
        && container.getContainerId() != null
        && Stream.ofNullable(container.getCurrentContainerInfo().getMounts())
            .flatMap(List::stream)
            .anyMatch(mount -> NodeSetup.FOLDER.equals(mount.getDestination() + "/"));
  }

  /** Copies a file or directory by unpacking it from the volume's directory. */
  static void copy(ContainerState container, Transferable file, String target) {
    ByteArrayOutputStream archive = new ByteArrayOutputStream();
    try (TarArchiveOutputStream tar = DockerBuild.newArchive(archive)) {
      file.transferTo(tar, target.substring(NodeSetup.FOLDER.length()));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot copy " + target, e);
    }
    container
        .getDockerClient()
        .copyArchiveToContainerCmd(container.getContainerId())
        .withTarInputStream(new ByteArrayInputStream(archive.toByteArray()))
        .withRemotePath(NodeSetup.FOLDER)
        .exec();
  }
}
