package dev.pharos.server.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.core.model.FaultException;
import dev.pharos.server.fixtures.Parser;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks the law of {@link Parser} with random changes of valid inputs. {@code -Dseed=} repeats a
 * failure, {@code -Dcases=} searches longer, {@code -Dparser=} selects by name.
 */
final class ParserLaws {
    private static final int CASES =
            Integer.getInteger("cases", Long.getLong("seed") == null ? 1_000 : 1);
    private static final int SAMPLES_STRETCHED = 4;
    private static final int PLACES_STRETCHED = 400;
    private static final long FIRST_SEED = Long.getLong("seed", 1);

    @TestFactory
    Stream<DynamicTest> givesAValueOrARefusal(@TempDir Path folder) throws IOException {
        return DynamicTest.stream(
                Parsers.selected(folder).map(Parsers.Entry::parser),
                Parser::name,
                ParserLaws::check);
    }

    private static void check(Parser parser) {
        assertThat(parser.samples()).as("valid samples").isNotEmpty().allMatch(parser::check);
        for (long seed = FIRST_SEED; seed < FIRST_SEED + CASES; seed++) {
            // The first values of Random hardly differ between neighbouring seeds.
            Random random = new Random(new SplittableRandom(seed).nextLong());
            try {
                parser.check(new Mutations(parser.samples(), random).next());
            } catch (AssertionError | VirtualMachineError broken) {
                throw new AssertionError(
                        "repeat with -Dparser=" + parser + " -Dseed=" + seed, broken);
            }
        }
    }

    /**
     * A regular expression that backtracks shows only at the right place, and before a mismatch.
     */
    @TestFactory
    @Tag("all")
    Stream<DynamicTest> takesALongRunAtEveryPlace(@TempDir Path folder) throws IOException {
        return DynamicTest.stream(
                Parsers.selected(folder).map(Parsers.Entry::parser),
                Parser::name,
                ParserLaws::stretch);
    }

    private static void stretch(Parser parser) {
        for (byte[] sample : parser.samples().stream().limit(SAMPLES_STRETCHED).toList()) {
            for (int at = 0; at < Math.min(sample.length, PLACES_STRETCHED); at++) {
                for (int width = 1; width <= 2; width++) {
                    byte[] input = Mutations.stretched(sample, at, width, "!");
                    assertThatCode(() -> parser.check(input))
                            .as(
                                    "%d bytes repeated at %d of %s",
                                    width, at, new String(sample, UTF_8))
                            .doesNotThrowAnyException();
                }
            }
        }
    }

    @Test
    void noticesAnotherExceptionThanTheRefusal() {
        Parser parser =
                Parser.ofText("number", Integer::parseInt).refusingWith(FaultException.class);
        assertThatThrownBy(() -> parser.check(new byte[] {'x'}))
                .hasMessageStartingWith("number failed with java.lang.NumberFormatException");
    }

    @Test
    void noticesMemoryThatAShortInputClaims() {
        Parser parser =
                Parser.of(
                        "length",
                        input -> Arrays.fill(new byte[input[0] << 20], input[0]),
                        List.of());
        assertThatThrownBy(() -> parser.check(new byte[] {4}))
                .hasMessageEndingWith("bytes for an input of 1 bytes");
    }
}
