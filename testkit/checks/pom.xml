<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>dev.pharos</groupId>
        <artifactId>pharos</artifactId>
        <version>0.8.0</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>

    <artifactId>checks</artifactId>
    <packaging>pom</packaging>
    <name>Pharos type checks</name>
    <description>
        Runs Error Prone and NullAway on the sources of all modules, in one run of the compiler.
        Separate runs would each load and warm up Error Prone. Add each new module to the roots below.
    </description>

    <properties>
        <!-- All checks with their default severity; -Werror makes warnings errors.
             To turn a check off, add -Xep:Check:OFF with a reason here. -->
        <errorprone.flags>
            -Xplugin:ErrorProne
            -XepDisableWarningsInGeneratedCode
            -Xep:NullAway:ERROR
            -XepOpt:NullAway:AnnotatedPackages=dev.pharos
            -XepOpt:NullAway:JSpecifyMode=true
        </errorprone.flags>
    </properties>

    <!-- These dependencies put the libraries of all modules on the class path. -->
    <dependencies>
        <dependency>
            <groupId>dev.pharos</groupId>
            <artifactId>bench</artifactId>
            <version>${project.version}</version>
        </dependency>
        <dependency>
            <groupId>dev.pharos</groupId>
            <artifactId>runner</artifactId>
            <version>${project.version}</version>
        </dependency>
        <dependency>
            <groupId>org.checkerframework</groupId>
            <artifactId>checker-qual</artifactId>
            <version>${checker-qual.version}</version>
            <scope>provided</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <artifactId>maven-compiler-plugin</artifactId>
                <executions>
                    <execution>
                        <id>types</id>
                        <phase>${checks.phase}</phase>
                        <goals>
                            <goal>compile</goal>
                        </goals>
                    </execution>
                </executions>
                <configuration>
                    <skipMain>false</skipMain>
                    <compileSourceRoots>
                        <root>${project.basedir}/../../server/core/src/main/java</root>
                        <root>${project.basedir}/../../server/spi/src/main/java</root>
                        <root>${project.basedir}/../../server/support/src/main/java</root>
                        <root>${project.basedir}/../../server/cluster/src/main/java</root>
                        <root>${project.basedir}/../../server/storage/src/main/java</root>
                        <root>${project.basedir}/../../server/service/src/main/java</root>
                        <root>${project.basedir}/../../server/api/src/main/java</root>
                        <root>${project.basedir}/../../server/remote/src/main/java</root>
                        <root>${project.basedir}/../../server/node/src/main/java</root>
                        <root>${project.basedir}/../../server/cli/src/main/java</root>
                        <root>${project.basedir}/../../bench/src/main/java</root>
                        <root>${project.basedir}/../../testkit/src/main/java</root>
                        <root>${project.basedir}/../runner/src/main/java</root>
                    </compileSourceRoots>
                    <compilerArgs combine.children="append">
                        <!-- With the profile "checks", the class folders of the other modules do not exist. -->
                        <arg>-Xlint:-path</arg>
                        <arg>-XDcompilePolicy=simple</arg>
                        <arg>--should-stop=ifError=FLOW</arg>
                        <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                        <arg>${errorprone.flags}</arg>
                    </compilerArgs>
                    <annotationProcessorPaths>
                        <path>
                            <groupId>com.google.errorprone</groupId>
                            <artifactId>error_prone_core</artifactId>
                            <version>${errorprone.version}</version>
                        </path>
                        <path>
                            <groupId>com.uber.nullaway</groupId>
                            <artifactId>nullaway</artifactId>
                            <version>${nullaway.version}</version>
                        </path>
                    </annotationProcessorPaths>
                </configuration>
            </plugin>
        </plugins>
    </build>
</project>
