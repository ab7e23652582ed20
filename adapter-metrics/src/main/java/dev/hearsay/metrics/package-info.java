// SPDX-License-Identifier: Apache-2.0

/**
 * Exposes a node's events as Prometheus metrics.
 *
 * <p>{@link dev.hearsay.metrics.PrometheusGossipMetrics} defines every metric and the events that
 * update it. {@link dev.hearsay.metrics.MetricsEndpoint} serves the metrics over HTTP, using the
 * same server implementation as the node's other operations endpoints.
 */
@NullMarked
package dev.hearsay.metrics;

import org.jspecify.annotations.NullMarked;
