<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN"
    "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- Style rules for all Java code. Layout is google-java-format's, through Spotless. An exception
     for one place is @SuppressWarnings("checkstyle:ID") there, with its reason in a comment. -->
<module name="Checker">
    <module name="LineLength">
        <property name="fileExtensions" value="java" />
        <property name="max" value="100" />
        <property name="ignorePattern" value="://" />
    </module>

    <module name="JavadocPackage" />

    <!-- Finds a test of an exception's message, and a search for words of the C library. -->
    <module name="RegexpMultiline">
        <property name="id" value="errorText" />
        <property name="fileExtensions" value="java" />
        <property name="format" value="(get(Localized)?Message|getReason)\(\)\)?(\s*\.toLowerCase\([\w.]*\))?\s*\.(contains|startsWith|endsWith|matches|equals)\(|\.(contains|startsWith|endsWith|equals)\(\s*&quot;[^&quot;]*(?i:refused|timed out|in use|no space|reset by|broken pipe|permission denied|no route|too many open)" />
        <property name="message" value="Recognize an error by its type or with SystemError. The C library translates its texts." />
    </module>

    <module name="SuppressWarningsFilter" />
    <!-- Only main sources are documented for readers of other packages. -->
    <module name="SuppressionSingleFilter">
        <property name="checks" value="MissingJavadocType|JavadocPackage" />
        <property name="files" value="[\\/]src[\\/]test[\\/]|[\\/]clients[\\/]driver[\\/]" />
    </module>
    <!-- The examples are applications of Spring, which makes subclasses of their classes. -->
    <module name="SuppressionSingleFilter">
        <property name="id" value="finalClass" />
        <property name="files" value="[\\/]java[\\/]com[\\/]example[\\/]" />
    </module>
    <module name="SuppressionSingleFilter">
        <property name="checks" value="JavadocPackage" />
        <property name="files" value="[\\/]java[\\/]com[\\/]example[\\/]" />
    </module>
    <!-- Standard output is what a command line is for; tests and benchmarks print measurements. -->
    <module name="SuppressionSingleFilter">
        <property name="id" value="console" />
        <property name="files" value="[\\/](Cli|Demo|Shutdown)?Main\.java$|[\\/](bench|testkit|runner)[\\/](src|clients)[\\/]" />
    </module>
    <!-- Tests compare messages. A database driver has no code for some of its own errors. -->
    <module name="SuppressionSingleFilter">
        <property name="id" value="errorText" />
        <property name="files" value="[\\/](test|testkit|bench)[\\/]|[\\/]SqlErrors\.java$" />
    </module>
    <!-- A server may pause between two looks, and a benchmark lasts as long as it is told to. -->
    <module name="SuppressionSingleFilter">
        <property name="id" value="sleep" />
        <property name="files" value="(?&lt;![\\/]testkit)[\\/]src[\\/]main[\\/]" />
    </module>

    <module name="TreeWalker">
        <module name="SuppressWarningsHolder" />

        <module name="PackageName">
            <property name="format" value="^[a-z][a-z0-9]*(\.[a-z][a-z0-9]*)*$" />
        </module>
        <module name="TypeName" />
        <module name="ClassTypeParameterName" />
        <module name="InterfaceTypeParameterName" />
        <module name="MethodTypeParameterName" />
        <module name="RecordTypeParameterName" />
        <module name="ConstantName" />
        <module name="StaticVariableName" />
        <module name="MemberName" />
        <module name="RecordComponentName" />
        <module name="ParameterName" />
        <module name="LambdaParameterName" />
        <module name="LocalVariableName" />
        <module name="PatternVariableName" />
        <module name="MethodName">
            <property name="format" value="^(?!get[A-Z])[a-z][a-zA-Z0-9]*$" />
            <message key="name.invalidPattern" value="Name a method in lowerCamelCase, without ''get''." />
        </module>

        <module name="AvoidStarImport" />
        <module name="RedundantImport" />
        <module name="UnusedImports" />

        <module name="MissingJavadocType" />
        <module name="TodoComment">
            <property name="format" value="\b(FIXME|TODO|XXX)\b" />
            <message key="todo.match" value="Do it now, or file an issue." />
        </module>

        <module name="RegexpSinglelineJava">
            <property name="id" value="finalClass" />
            <property name="format" value="^ *((public|protected|private|static|abstract) )*class " />
            <property name="ignoreComments" value="true" />
            <property name="message" value="Make the class final or sealed." />
        </module>
        <module name="RegexpSinglelineJava">
            <property name="id" value="staticArray" />
            <property name="format" value="\b[A-Z][A-Z0-9_]*\[[^=]*\]( [-+]?=( |$)|\+\+|--)|(\+\+|--)[A-Z][A-Z0-9_]*\[" />
            <property name="ignoreComments" value="true" />
            <property name="message" value="Do not write to a static array." />
        </module>
        <module name="RegexpSinglelineJava">
            <property name="id" value="console" />
            <property name="format" value="(?&lt;!&quot;)\bSystem\.(out|err)\b" />
            <property name="ignoreComments" value="true" />
            <property name="message" value="Use a logger." />
        </module>
        <module name="RegexpSinglelineJava">
            <property name="id" value="sleep" />
            <property name="format" value="(?&lt;!void )\b(sleep|parkNanos|parkUntil)\(" />
            <property name="ignoreComments" value="true" />
            <property name="message" value="Wait for a condition, with Awaitility." />
        </module>
    </module>
</module>
