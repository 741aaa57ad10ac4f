package dev.pharos.bench.load;

import java.util.List;
import java.util.Locale;

/** Prints results, one per line. */
public final class ResultPrinter {
    private ResultPrinter() {}

    public static void print(String format, List<Object> values) {
        System.out.println(String.format(Locale.ROOT, format, values.toArray()));
    }
}
