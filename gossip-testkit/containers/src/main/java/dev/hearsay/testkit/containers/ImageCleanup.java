// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.api.model.Image;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the images that {@link HearsayImage} no longer needs. Other processes may be building or
 * using images at the same time, so no removal is forced, and a failure is only logged.
 */
record ImageCleanup(DockerClient engine) {
  /** The label whose value identifies the project that built an image. */
  static final String PROJECT_LABEL = "dev.hearsay.project";

  /** The label with an image's name, which the image keeps if a concurrent build takes the name. */
  static final String NAME_LABEL = "dev.hearsay.image";

  private static final Logger LOG = LoggerFactory.getLogger(ImageCleanup.class);

  /** Removes the unused images that a project built before the image with the given name. */
  void removeOutdated(String project, String name) {
    attempt(() -> {
      Set<String> inUse =
          engine.listContainersCmd().withShowAll(true).exec().stream()
              .map(Container::getImageId)
              .collect(Collectors.toSet());
      for (Image image : labeled(PROJECT_LABEL, project)) {
        if (!inUse.contains(image.getId())) {
          outdatedNames(image, name).forEach(this::remove);
        }
      }
    });
  }

  /**
   * Returns the names or the ID by which to remove an image, or nothing if it must stay. A runtime
   * may list a name with a registry in front of it. An image that a user has derived from a node
   * image inherits its labels, but has another name.
   */
  static List<String> outdatedNames(Image image, String current) {
    Map<String, String> labels = Objects.requireNonNullElse(image.getLabels(), Map.of());
    List<String> names =
        Stream.ofNullable(image.getRepoTags())
            .flatMap(Stream::of)
            .filter(name -> !name.contains("<none>"))
            .toList();
    if (current.equals(labels.get(NAME_LABEL))
        || names.stream().anyMatch(name -> name.endsWith(current))) {
      return List.of();
    }
    return names.isEmpty()
        ? List.of(image.getId())
        : names.stream().filter(name -> name.contains(HearsayImage.REPOSITORY + ":")).toList();
  }

  /** Removes the images that have a label. */
  void removeLabeled(String label, String value) {
    attempt(() -> labeled(label, value).forEach(image -> remove(image.getId())));
  }

  private List<Image> labeled(String label, String value) {
    return engine.listImagesCmd().withLabelFilter(Map.of(label, value)).exec();
  }

  private void remove(String image) {
    attempt(() -> engine.removeImageCmd(image).exec());
  }

  private static void attempt(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException e) {
      LOG.debug("an image is not removed", e);
    }
  }
}
