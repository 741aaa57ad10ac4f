package dev.pharos.testkit.fault.run;

import dev.pharos.testkit.cluster.AgentJar;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.MethodModel;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A Java agent that empties methods of a node, so that they return at once: nothing, true, or
 * something empty.
 */
public final class PlantedBug implements ClassFileTransformer {
    private final String className;
    private final String methodName;

    private PlantedBug(String method) {
        this.className = method.substring(0, method.lastIndexOf('.')).replace('.', '/');
        this.methodName = method.substring(method.lastIndexOf('.') + 1);
    }

    /**
     * Returns the JVM flags that empty all methods of a name, such as {@code java.util.List.add}.
     */
    static List<String> flags(String method, Path folder) {
        return List.of(
                "-javaagent:"
                        + AgentJar.write(folder.resolve("planted-bug.jar"), PlantedBug.class)
                        + "="
                        + method);
    }

    /** Called by the JVM before the classes of the node are loaded. */
    public static void premain(String method, Instrumentation jvm) {
        jvm.addTransformer(new PlantedBug(method));
    }

    @Override
    public byte @Nullable [] transform(
            @Nullable ClassLoader loader,
            @Nullable String name,
            @Nullable Class<?> again,
            @Nullable ProtectionDomain domain,
            byte[] bytes) {
        if (!className.equals(name)) {
            return null;
        }
        ClassFile tool = ClassFile.of();
        return tool.transformClass(
                tool.parse(bytes),
                (type, element) -> {
                    if (element instanceof MethodModel method
                            && method.methodName().equalsString(methodName)) {
                        type.withMethodBody(
                                methodName,
                                method.methodTypeSymbol(),
                                method.flags().flagsMask(),
                                code -> returnAtOnce(code, method.methodTypeSymbol().returnType()));
                    } else {
                        type.with(element);
                    }
                });
    }

    private static void returnAtOnce(CodeBuilder code, ClassDesc result) {
        switch (result.displayName()) {
            case "void" -> code.return_();
            case "boolean" -> code.iconst_1().ireturn();
            case "List" ->
                    code.invokestatic(result, "of", MethodTypeDesc.of(result), true).areturn();
            case "Optional" ->
                    code.invokestatic(result, "empty", MethodTypeDesc.of(result)).areturn();
            default -> throw new IllegalArgumentException("no empty " + result);
        }
    }
}
