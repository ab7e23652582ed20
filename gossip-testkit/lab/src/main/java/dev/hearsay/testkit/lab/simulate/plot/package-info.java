// SPDX-License-Identifier: Apache-2.0

/**
 * Plots of simulation runs as SVG. {@link dev.hearsay.testkit.lab.simulate.plot.RunPlot} shows the
 * dissemination of blocks and the membership over time.
 */
@InternalApi
@NullMarked
package dev.hearsay.testkit.lab.simulate.plot;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
