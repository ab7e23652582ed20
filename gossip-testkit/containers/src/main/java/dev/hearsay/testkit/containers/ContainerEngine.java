// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.command.PullImageCmd;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.PullResponseItem;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.dockerclient.DockerClientProviderStrategy;
import org.testcontainers.dockerclient.TransportConfig;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.ImageNameSubstitutor;
import org.testcontainers.utility.RegistryAuthLocator;

/**
 * The container runtime that Testcontainers detects. This class reports a missing runtime or image
 * immediately, with a one-line message. On its own, Testcontainers would spend minutes trying to
 * pull an image from an unreachable registry.
 */
final class ContainerEngine {
  /** How long a pull may go without any response from the registry. */
  private static final int PULL_SECONDS = 60;

  private static final AtomicReference<@Nullable DockerClient> CLIENT = new AtomicReference<>();

  private ContainerEngine() {}

  /**
   * Returns the Docker client. The first call connects to the runtime and arranges for containers
   * to be removed when this JVM exits.
   *
   * @throws IllegalStateException if no container runtime is available
   */
  static synchronized DockerClient client() {
    DockerClient known = CLIENT.get();
    if (known != null) {
      return known;
    }
    TransportConfig transport = transport();
    DockerClient client = DockerClientProviderStrategy.getClientForConfig(transport);
    EngineHost.prepare(client, transport.getDockerHost());
    ContainerRemoval.prepare(transport.getDockerHost(), image -> missing(client, image).isEmpty());
    CLIENT.set(client);
    return client;
  }

  private static TransportConfig transport() {
    try {
      return DockerClientFactory.instance().getTransportConfig();
    } catch (IllegalStateException none) {
      throw new IllegalStateException(
          "no container runtime is available: start Docker, or set DOCKER_HOST to the address of a"
              + " running one",
          none);
    }
  }

  /**
   * Checks that the runtime has an image or can pull it.
   *
   * @throws IllegalStateException if the image is unavailable
   */
  static void requireImage(DockerImageName image) {
    missing(client(), image)
        .ifPresent(reason -> {
          throw new IllegalStateException(
              "the container runtime has no image %s%s: %s"
                  .formatted(
                      ImageNameSubstitutor.instance().apply(image).asCanonicalNameString(),
                      reason,
                      image.getRepository().contains("hearsay")
                          ? "build one with HearsayImage.local(), or with the project's Dockerfile"
                          : "pull or load it, or specify another image"));
        });
  }

  /**
   * Pulls the image if necessary, and returns empty if the image is then available. Otherwise,
   * returns the registry's error in parentheses, or an empty string if no registry was contacted.
   */
  private static Optional<String> missing(DockerClient client, DockerImageName requested) {
    DockerImageName image = ImageNameSubstitutor.instance().apply(requested);
    if (hasImage(client, image.asCanonicalNameString())) {
      return Optional.empty();
    }
    // An image name without an owner prefix refers to a locally built image, which cannot be
    // pulled.
    return image.getUnversionedPart().contains("/") ? pull(client, image) : Optional.of("");
  }

  static boolean hasImage(DockerClient client, String name) {
    try {
      client.inspectImageCmd(name).exec();
      return true;
    } catch (NotFoundException absent) {
      return false;
    }
  }

  private static Optional<String> pull(DockerClient client, DockerImageName image) {
    PullResult result = new PullResult();
    try {
      PullImageCmd pull =
          client.pullImageCmd(image.getUnversionedPart()).withTag(image.getVersionPart());
      Optional.ofNullable(RegistryAuthLocator.instance().lookupAuthConfig(image, null))
          .ifPresent(pull::withAuthConfig);
      pull.exec(result);
      if (!result.awaitEnd()) {
        return Optional.of(" (the registry sent nothing for " + PULL_SECONDS + " s)");
      }
      return Optional.ofNullable(result.failure).map(" (%s)"::formatted);
    } catch (InterruptedException e) {
      throw Waiting.interrupted("pulling " + image, e);
    }
  }

  /**
   * An image pull callback that stores any error. The superclass would instead log the error with a
   * stack trace.
   */
  private static final class PullResult extends ResultCallback.Adapter<PullResponseItem> {
    private final CountDownLatch ended = new CountDownLatch(1);
    private final AtomicBoolean progress = new AtomicBoolean();
    private volatile @Nullable String failure;

    /** Waits as long as the pull makes progress, and returns whether it finished. */
    boolean awaitEnd() throws InterruptedException {
      while (!ended.await(PULL_SECONDS, TimeUnit.SECONDS)) {
        if (!progress.getAndSet(false)) {
          onComplete();
          return false;
        }
      }
      return true;
    }

    @Override
    public void onComplete() {
      super.onComplete();
      ended.countDown();
    }

    @Override
    public void onNext(PullResponseItem item) {
      progress.set(true);
      if (item.isErrorIndicated() && item.getErrorDetail() != null) {
        failure = item.getErrorDetail().getMessage();
      }
    }

    @Override
    public void onError(Throwable error) {
      failure = String.valueOf(error.getMessage()).strip();
      onComplete();
    }
  }
}
