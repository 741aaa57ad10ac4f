package dev.pharos.testkit.remedy;

import dev.pharos.server.spi.finding.FindingKind;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Says that a test provokes these findings, takes the commands from their printed remedies, and
 * runs them. The test must then see the finding end. If a command only shows something, the test
 * must see it succeed. {@link RemedyGuardTest} requires such a test for each remedy with a command.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface RunsRemedy {
    FindingKind[] value();
}
