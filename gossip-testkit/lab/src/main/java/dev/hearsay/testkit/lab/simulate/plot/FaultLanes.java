// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate.plot;

import dev.hearsay.testkit.fault.Fault;
import dev.hearsay.testkit.fault.FaultSchedule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Arranges the labels of faults in horizontal lanes above a panel, so that the labels do not
 * overlap. Labels that do not fit into {@value #MAX_LANES} lanes are omitted.
 */
final class FaultLanes {
  static final int MAX_LANES = 12;
  static final double LANE_HEIGHT = 16;

  private static final double LETTER = 6.8;
  private static final double GAP = 10;
  private static final int NO_LANE = -1;

  private final List<Named> named = new ArrayList<>();
  private final List<Double> ends = new ArrayList<>();

  /**
   * A fault and its position in the plot.
   *
   * @param begin the start time, in milliseconds since the start of the run
   * @param end the end time
   * @param name the fault's label
   * @param lane the lane index, or a negative value if the label is omitted
   */
  record Named(double begin, double end, String name, int lane) {
    boolean hasLane() {
      return lane >= 0;
    }
  }

  /**
   * Lays out the faults in a schedule.
   *
   * @param begin the start time of the schedule
   */
  FaultLanes(FaultSchedule schedule, Duration begin, TimeScale time) {
    for (Fault fault : schedule.faults()) {
      double from = TimeScale.millis(begin.plus(fault.begin()));
      double to = TimeScale.millis(begin.plus(fault.end()));
      String name = name(fault);
      double left = Panel.WIDTH * time.place(from);
      double right = Math.max(Panel.WIDTH * time.place(to), left + LETTER * name.length());
      named.add(new Named(from, to, name, lane(left, right)));
    }
  }

  private static String name(Fault fault) {
    int more = fault.nodes().size() - 1;
    return fault.kind()
        + " "
        + fault.nodes().getFirst()
        + (more == 0 ? "" : " and " + more + " more");
  }

  private int lane(double left, double right) {
    double shifted = left - Math.max(0, right - Panel.WIDTH);
    for (int lane = 0; lane < ends.size(); lane++) {
      if (ends.get(lane) + GAP <= shifted) {
        ends.set(lane, right);
        return lane;
      }
    }
    if (ends.size() == MAX_LANES) {
      return NO_LANE;
    }
    ends.add(right);
    return ends.size() - 1;
  }

  List<Named> all() {
    return named;
  }

  double height() {
    return ends.size() * LANE_HEIGHT;
  }

  /**
   * Returns whether a label that starts at {@code left} would extend past the panel's right edge.
   */
  static boolean overflowsRight(double left, String name) {
    return left + LETTER * name.length() > Panel.LEFT + Panel.WIDTH;
  }
}
