// SPDX-License-Identifier: Apache-2.0

/**
 * SVG plots of simulation runs. {@link dev.hearsay.testkit.lab.simulate.plot.RunPlot} shows block
 * dissemination and membership over time.
 */
@InternalApi
@NullMarked
package dev.hearsay.testkit.lab.simulate.plot;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
