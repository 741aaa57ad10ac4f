package dev.pharos.server.cli.output;

import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/** A table with one row for each item. Each column is declared with its title and its value. */
public record Listing<T>(
        OutputFormat format,
        Collection<T> items,
        List<Object> titles,
        List<Function<T, Object>> values) {
    /** Adds a column. Its title and its values are phrases, or need no translation. */
    public Listing<T> column(Object title, Function<T, Object> value) {
        titles.add(title);
        values.add(value);
        return this;
    }

    /** Prints the table, unless {@code --json} is given. */
    public void print() {
        if (!format.json()) {
            TextTable table = new TextTable(titles.toArray());
            items.forEach(item -> table.row(values.stream().map(one -> one.apply(item)).toArray()));
            format.table(table);
        }
    }
}
