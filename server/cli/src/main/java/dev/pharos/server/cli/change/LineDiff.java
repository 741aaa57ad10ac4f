package dev.pharos.server.cli.change;

import com.github.difflib.UnifiedDiffUtils;
import com.github.difflib.algorithm.Change;
import com.github.difflib.algorithm.DiffAlgorithmListener;
import com.github.difflib.algorithm.myers.MyersDiff;
import com.github.difflib.patch.DeltaType;
import com.github.difflib.patch.Patch;
import dev.pharos.core.model.Phrase;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CancellationException;

/** Compares two texts line by line, and shows a few unchanged lines around each change. */
public final class LineDiff {
    private static final int CONTEXT_LINES = 3;

    private LineDiff() {}

    /**
     * Returns the lines of the diff, each prefixed with '-', '+' or a space. A line "..." stands
     * for omitted lines. The list is empty if the texts are equal.
     */
    public static List<Phrase> between(String before, String after) {
        List<String> older = before.lines().toList();
        List<String> newer = after.lines().toList();
        if (older.equals(newer)) {
            return before.equals(after) ? List.of() : List.of(ofLineEnds(before, after));
        }
        Patch<String> patch = Patch.generate(older, newer, changes(older, newer));
        List<String> unified =
                UnifiedDiffUtils.generateUnifiedDiff("", "", older, patch, CONTEXT_LINES);
        boolean omitsStart = patch.getDeltas().getFirst().getSource().getPosition() > CONTEXT_LINES;
        return unified.stream()
                // Skips the two lines with the file names. If the diff starts at line 1, also skips
                // the first "@@" line, which would become a wrong "...".
                .skip(omitsStart ? 2 : 3)
                .map(line -> Phrase.of(line.startsWith("@@") ? "..." : line))
                .toList();
    }

    /**
     * Returns the smallest set of changes. If finding it would take too long, returns a single
     * changed block instead.
     */
    private static List<Change> changes(List<String> older, List<String> newer) {
        try {
            return new MyersDiff<String>().computeDiff(older, newer, new WorkLimit());
        } catch (CancellationException _) {
            int head = Arrays.mismatch(older.toArray(), newer.toArray());
            int tail = Arrays.mismatch(older.reversed().toArray(), newer.reversed().toArray());
            tail = Math.min(tail, Math.min(older.size(), newer.size()) - head);
            int olderEnd = older.size() - tail;
            int newerEnd = newer.size() - tail;
            return List.of(new Change(DeltaType.CHANGE, head, olderEnd, head, newerEnd));
        }
    }

    /**
     * Cancels a diff that takes too long. In the worst case, the time is proportional to the number
     * of edits times the number of lines.
     */
    private static final class WorkLimit implements DiffAlgorithmListener {
        private static final int EDITS_MAX = 4000;
        private static final long COMPARISONS_MAX = 400_000_000;

        @Override
        public void diffStep(int edits, int lines) {
            if (edits > EDITS_MAX || (long) edits * lines > COMPARISONS_MAX) {
                throw new CancellationException();
            }
        }

        @Override
        public void diffStart() {}

        @Override
        public void diffEnd() {}
    }

    private static Phrase ofLineEnds(String before, String after) {
        if (before.endsWith("\n") == after.endsWith("\n")) {
            return new Phrase("(only the line endings differ)");
        }
        return after.endsWith("\n")
                ? new Phrase("(a final newline is added)")
                : new Phrase("(the final newline is removed)");
    }
}
