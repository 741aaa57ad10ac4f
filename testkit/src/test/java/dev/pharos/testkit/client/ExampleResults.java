package dev.pharos.testkit.client;

import static dev.pharos.testkit.client.UnderTestExtension.table;
import static org.junit.jupiter.api.extension.ConditionEvaluationResult.disabled;
import static org.junit.jupiter.api.extension.ConditionEvaluationResult.enabled;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;

/** Leaves out an example that cannot run, and records its results in the table of clients. */
record ExampleResults(Example example) implements ExecutionCondition, TestWatcher {
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        Optional<String> missing =
                UnderTestExtension.ALL
                        ? ExampleHost.missing().or(example::missing)
                        : Optional.of("only with --clients");
        if (missing.isEmpty()) {
            return enabled("can run here");
        }
        table(context).leftOut(example, "all", missing.get());
        return disabled(missing.get());
    }

    @Override
    public void testSuccessful(ExtensionContext context) {
        table(context).passed(example, context.getDisplayName());
    }

    @Override
    public void testFailed(ExtensionContext context, @Nullable Throwable cause) {
        table(context).failed(example, context.getDisplayName());
    }

    @Override
    public void testAborted(ExtensionContext context, @Nullable Throwable cause) {
        String reason = cause == null ? "aborted" : String.valueOf(cause.getMessage());
        table(context).leftOut(example, context.getDisplayName(), reason);
    }
}
