package io.quorate.cli.text;

import io.quorate.cli.text.Terminal.Style;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Left-aligned columns, as kubectl prints them. An empty cell shows a dash. */
public final class Table {

    private record Row(Style style, List<String> cells) {}

    private final List<Row> rows = new ArrayList<>();

    public Table(List<String> header) { add(Style.BOLD, header); }

    public void add(Style style, List<String> cells) {
        rows.add(new Row(style, cells.stream().map(cell -> cell == null || cell.isEmpty() ? "-" : cell).toList()));
    }

    public void print(Terminal terminal) { print(terminal, _ -> true); }

    /** Prints only some rows, aligned as if all were printed. The header has index 0. */
    void print(Terminal terminal, IntPredicate wanted) {
        var widths = new int[rows.getFirst().cells().size() - 1];
        Arrays.setAll(widths,
                column -> rows.stream().mapToInt(row -> row.cells().get(column).length()).max().orElseThrow() + 2);
        IntStream.range(0, rows.size()).filter(wanted).mapToObj(rows::get).forEach(row -> {
            var line = new StringBuilder();
            for (var column = 0; column < widths.length; column++) {
                var cell = row.cells().get(column);
                line.append(cell).repeat(' ', widths[column] - cell.length());
            }
            terminal.println(row.style(), line.append(row.cells().getLast()).toString());
        });
    }
}
