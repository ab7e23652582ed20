// SPDX-License-Identifier: Apache-2.0

/**
 * Writes {@code THIRD-PARTY.txt}, which lists what a distribution of Hearsay bundles. Only the
 * build runs this code.
 *
 * <p>{@code components.txt} describes the components, and the bundled JARs supply their versions.
 * {@code ProgramBundle} serves the image and the container test kit, and {@code ArchiveList} serves
 * the release archives. {@code ArchiveDocuments} collects the documentation for those archives.
 */
@NullMarked
package dev.hearsay.licenses;

import org.jspecify.annotations.NullMarked;
