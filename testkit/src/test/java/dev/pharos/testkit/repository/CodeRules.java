package dev.pharos.testkit.repository;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.conditions.ArchConditions.not;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import dev.pharos.core.model.Catalogue;
import dev.pharos.core.model.Language;
import dev.pharos.testkit.cluster.OperatorLogin;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Rules about the code of a class, whatever package it is in. */
final class CodeRules {
    /** Packages without access to files, sockets, threads or loggers. */
    private static final String[] PURE_PACKAGES = {
        "java.lang",
        "java.lang.annotation",
        "java.lang.invoke",
        "java.lang.runtime",
        "java.math",
        "java.nio.charset",
        "java.security",
        "java.time..",
        "java.util",
        "java.util.function",
        "java.util.regex",
        "java.util.stream",
        "org.jspecify.."
    };

    /** Types in the pure packages that give access to a clock, random, a thread or the system. */
    private static final Set<String> IMPURE_TYPES =
            Set.of(
                    "java.lang.Process",
                    "java.lang.ProcessBuilder",
                    "java.lang.Runtime",
                    "java.lang.System$Logger",
                    "java.lang.Thread",
                    "java.lang.ThreadLocal",
                    "java.security.SecureRandom",
                    "java.time.Clock",
                    "java.time.InstantSource",
                    "java.util.Calendar",
                    "java.util.Date",
                    "java.util.GregorianCalendar",
                    "java.util.Random",
                    "java.util.SplittableRandom",
                    "java.util.Timer");

    private static final Set<String> UNORDERED_TYPES =
            Set.of(
                    "java.util.HashMap",
                    "java.util.HashSet",
                    "java.util.Hashtable",
                    "java.util.IdentityHashMap",
                    "java.util.WeakHashMap");

    private static final Set<String> IMPURE_METHODS =
            Set.of(
                    "java.lang.Math.random",
                    "java.lang.StrictMath.random",
                    "java.lang.System.currentTimeMillis",
                    "java.lang.System.getLogger",
                    "java.lang.System.getProperty",
                    "java.lang.System.getenv",
                    "java.lang.System.identityHashCode",
                    "java.lang.System.nanoTime",
                    "java.nio.charset.Charset.defaultCharset",
                    "java.time.ZoneId.systemDefault",
                    "java.util.Locale.getDefault",
                    "java.util.TimeZone.getDefault",
                    "java.util.UUID.randomUUID");

    /** Methods whose result iterates in an order that differs between two starts of the JVM. */
    private static final Set<String> UNORDERED_METHODS =
            Set.of(
                    "java.util.Map.copyOf",
                    "java.util.Map.of",
                    "java.util.Map.ofEntries",
                    "java.util.Set.copyOf",
                    "java.util.Set.of",
                    "java.util.stream.Collectors.groupingByConcurrent",
                    "java.util.stream.Collectors.toConcurrentMap",
                    "java.util.stream.Collectors.toMap",
                    "java.util.stream.Collectors.toSet",
                    "java.util.stream.Collectors.toUnmodifiableMap",
                    "java.util.stream.Collectors.toUnmodifiableSet");

    /**
     * The overload of {@code groupingBy} that takes a factory of maps, so that they are ordered.
     */
    private static final int GROUPING_WITH_MAP_FACTORY = 3;

    /** Methods that create a mutable collection. */
    private static final Set<String> MUTABLE_FACTORIES =
            Set.of(
                    "java.util.Arrays.asList",
                    "java.util.Collections.newSetFromMap",
                    "java.util.concurrent.ConcurrentHashMap.newKeySet",
                    "java.util.stream.Collectors.groupingBy",
                    "java.util.stream.Collectors.partitioningBy",
                    "java.util.stream.Collectors.toCollection",
                    "java.util.stream.Collectors.toConcurrentMap",
                    "java.util.stream.Collectors.toList",
                    "java.util.stream.Collectors.toMap",
                    "java.util.stream.Collectors.toSet");

    private static final Set<String> MUTABLE_TYPES =
            Set.of(
                    "java.lang.AbstractStringBuilder",
                    "java.lang.Thread",
                    "java.lang.ThreadLocal",
                    "java.nio.Buffer",
                    "java.util.BitSet",
                    "java.util.Date",
                    "java.util.Iterator",
                    "java.util.concurrent.ConcurrentMap",
                    "java.util.concurrent.Executor",
                    "java.util.random.RandomGenerator");

    private CodeRules() {}

    /**
     * State machines in these packages compute the same on every node: time comes in as an
     * argument, and collections have an order (TreeMap, LinkedHashMap, List).
     */
    static ArchRule deterministic(String packages) {
        DescribedPredicate<JavaClass> types =
                resideOutsideOfPackages(
                                Stream.concat(Stream.of(PURE_PACKAGES), Stream.of(packages))
                                        .toArray(String[]::new))
                        .or(
                                describe(
                                        "are impure or unordered",
                                        type ->
                                                IMPURE_TYPES.contains(type.getName())
                                                        || UNORDERED_TYPES.contains(
                                                                type.getName())));
        return noClasses()
                .that()
                .resideInAPackage(packages)
                // These classes read translations from the jar, which is the same on every start.
                .and()
                .doNotBelongToAnyOf(Catalogue.class, Language.class)
                .should()
                .dependOnClassesThat(types)
                .orShould()
                .accessTargetWhere(
                        describe("it is impure or unordered", CodeRules::isNotDeterministic))
                .as(
                        "no clock, random, thread, file, logger or unordered collection in "
                                + packages);
    }

    private static boolean isNotDeterministic(JavaAccess<?> access) {
        String name = access.getName();
        String owner = access.getTargetOwner().getName();
        String method = owner + "." + name;
        return IMPURE_METHODS.contains(method)
                || UNORDERED_METHODS.contains(method)
                || (name.equals("now") && owner.startsWith("java.time."))
                || (name.startsWith("parallel") && owner.startsWith("java.util."))
                || (name.equals("groupingBy") && !hasMapFactory(access));
    }

    private static boolean hasMapFactory(JavaAccess<?> access) {
        return access.getTarget() instanceof CodeUnitAccessTarget target
                && target.getRawParameterTypes().size() == GROUPING_WITH_MAP_FACTORY;
    }

    /** Mutable state belongs to an object, so that two nodes can run in one JVM. */
    static ArchRule constantStaticFields() {
        return fields().that()
                .areStatic()
                // All tests of a JVM share the list of the nodes that they have started.
                .and()
                .areNotDeclaredIn(OperatorLogin.class)
                .should()
                .beFinal()
                .andShould(not(beMutable()))
                .as("static fields are constants");
    }

    private static ArchCondition<JavaField> beMutable() {
        return new ArchCondition<>("be mutable") {
            @Override
            public void check(JavaField field, ConditionEvents events) {
                boolean mutable =
                        isMutable(field.getRawType())
                                || isInitializedAsMutable(field)
                                || isVisibleArray(field);
                events.add(new SimpleConditionEvent(field, mutable, field.getDescription()));
            }
        };
    }

    private static boolean isMutable(JavaClass type) {
        String name = type.getName();
        boolean isConcreteCollection =
                isCollection(type)
                        && !type.isInterface()
                        && !type.getModifiers().contains(JavaModifier.ABSTRACT);
        return isConcreteCollection
                || name.startsWith("java.util.concurrent.atomic.")
                || name.startsWith("java.util.concurrent.locks.")
                || MUTABLE_TYPES.stream().anyMatch(type::isAssignableTo);
    }

    /** Looks at all that the static initializer of the class creates, since it is one method. */
    private static boolean isInitializedAsMutable(JavaField field) {
        return isCollection(field.getRawType())
                && field.getOwner().getStaticInitializer().stream()
                        .flatMap(initializer -> initializer.getAccessesFromSelf().stream())
                        .anyMatch(CodeRules::createsMutable);
    }

    private static boolean createsMutable(JavaAccess<?> access) {
        JavaClass owner = access.getTargetOwner();
        String name = access.getName();
        return name.equals("<init>")
                ? isCollection(owner)
                : MUTABLE_FACTORIES.contains(owner.getName() + "." + name)
                        || owner.getName().equals("java.util.EnumSet")
                        || (owner.getName().equals("java.util.Collections")
                                && name.startsWith("synchronized"));
    }

    /** Checkstyle sees to it that a class does not write to its own static arrays. */
    private static boolean isVisibleArray(JavaField field) {
        return field.getRawType().isArray()
                && !field.getModifiers().contains(JavaModifier.PRIVATE)
                && !field.getModifiers().contains(JavaModifier.SYNTHETIC);
    }

    private static boolean isCollection(JavaClass type) {
        return type.isAssignableTo(Collection.class) || type.isAssignableTo(Map.class);
    }
}
