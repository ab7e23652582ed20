// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.demo;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Redraws a table in place on a terminal, above the prompt. Text that the user is typing is
 * preserved, except when the window is resized and everything has to be redrawn. The table uses
 * ECMA-48 control sequences, plus DEC sequences to save and restore the cursor.
 */
final class TerminalTable implements Display {
  private static final String CLEAR = "\033[H\033[2J";
  private static final String HOME = "\033[H";
  private static final String CLEAR_LINE = "\033[K";
  private static final String SAVE_CURSOR = "\0337";
  private static final String RESTORE_CURSOR = "\0338";
  private static final String PROMPT = "> ";

  private final PrintWriter out;
  private final Supplier<WindowSize> window;
  private final Symbols symbols;
  private WindowSize size = WindowSize.DEFAULT;
  private final List<String> kept = new ArrayList<>();
  private List<String> response = List.of();

  /**
   * The number of lines above the prompt, or -1 to force a full redraw that includes the prompt.
   */
  private int height = -1;

  /**
   * Creates a table on a terminal.
   *
   * @param window supplies the current window size; queried before each redraw
   */
  TerminalTable(PrintWriter out, Supplier<WindowSize> window, Symbols symbols) {
    this.out = out;
    this.window = window;
    this.symbols = symbols;
  }

  @Override
  public void show(DemoSnapshot snapshot, String status) {
    WindowSize now = window.get();
    List<String> lines = new DemoTable(now, symbols).render(snapshot, kept, status, response);
    boolean promptStays = now.equals(size) && lines.size() == height;
    String text = render(lines);
    out.print(promptStays ? SAVE_CURSOR + HOME + text + RESTORE_CURSOR : CLEAR + text + PROMPT);
    out.flush();
    size = now;
    height = lines.size();
  }

  /**
   * Clears each line before writing its text. Clearing afterward would erase the end of any line
   * that spans the full width of the window.
   */
  private static String render(List<String> lines) {
    StringBuilder text = new StringBuilder();
    lines.forEach(line -> text.append(CLEAR_LINE).append(line).append("\r\n"));
    return text.toString();
  }

  @Override
  public void keep(String line) {
    kept.add(line);
  }

  @Override
  public List<String> explanation() {
    return DemoTable.explanation(symbols);
  }

  @Override
  public boolean hasPrompt() {
    return true;
  }

  @Override
  public void showResponse(List<String> lines) {
    response = lines;
    height = -1;
  }

  @Override
  public void end(String status) {
    out.print("\r\n" + status + "\r\n");
    out.flush();
  }
}
