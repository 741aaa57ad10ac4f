package dev.pharos.testkit.cluster;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A wrong clock for one node: a Java agent that replaces calls of {@link System#currentTimeMillis}
 * in all loaded classes by calls of this class. Limit: classes of the JDK itself still see the
 * right time.
 */
public final class ShiftedClock {
    private static final String NAME = ShiftedClock.class.getName();
    private static final String ASKED = "currentTimeMillis";
    private static final long AHEAD_MILLIS = Long.getLong(NAME, 0);

    private ShiftedClock() {}

    /**
     * Returns the JVM flags for a clock that is wrong by a duration.
     *
     * @param folder for the agent's jar
     */
    public static List<String> flags(Duration ahead, Path folder) {
        Path jar =
                AgentJar.write(
                        folder.resolve("shifted-clock.jar"), ShiftedClock.class, Shift.class);
        return List.of("-javaagent:" + jar, "-D" + NAME + "=" + ahead.toMillis());
    }

    /** Returns the shifted time. Unit: milliseconds since 1970. */
    public static long millis() {
        return System.currentTimeMillis() + AHEAD_MILLIS;
    }

    /** Called by the JVM before the classes of the node are loaded. */
    public static void premain(String argument, Instrumentation jvm) {
        jvm.addTransformer(new Shift());
    }

    private static final class Shift implements ClassFileTransformer {
        private static final ClassDesc OURS = ClassDesc.of(NAME);
        private static final MethodTypeDesc TIME = MethodTypeDesc.ofDescriptor("()J");

        @Override
        public byte @Nullable [] transform(
                @Nullable ClassLoader loader,
                @Nullable String name,
                @Nullable Class<?> again,
                @Nullable ProtectionDomain domain,
                byte[] bytes) {
            String text = new String(bytes, StandardCharsets.ISO_8859_1);
            if (loader == null || NAME.replace('.', '/').equals(name) || !text.contains(ASKED)) {
                return null;
            }
            ClassFile tool = ClassFile.of();
            return tool.transformClass(
                    tool.parse(bytes), ClassTransform.transformingMethodBodies(Shift::replace));
        }

        private static void replace(CodeBuilder code, CodeElement element) {
            if (element instanceof InvokeInstruction call
                    && call.owner().asInternalName().equals("java/lang/System")
                    && call.name().equalsString(ASKED)) {
                code.invokestatic(OURS, "millis", TIME);
            } else {
                code.with(element);
            }
        }
    }
}
