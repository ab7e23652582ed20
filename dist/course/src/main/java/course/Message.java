// SPDX-License-Identifier: Apache-2.0
package course;

import java.util.List;

/**
 * A message between two nodes. Your protocol decides what the fields mean.
 *
 * @param type the kind of message, such as {@code "push"}
 * @param numbers the content
 */
public record Message(String type, List<Long> numbers) {}
