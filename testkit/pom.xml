<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>dev.pharos</groupId>
        <artifactId>pharos</artifactId>
        <version>0.8.0</version>
    </parent>

    <artifactId>testkit</artifactId>
    <name>Pharos testkit</name>
    <description>Nodes as processes, official clients, and the tests that need them.</description>

    <properties>
        <tests.list>parts/main.txt</tests.list>
    </properties>

    <dependencies>
        <dependency>
            <groupId>dev.pharos</groupId>
            <artifactId>cli</artifactId>
        </dependency>
        <dependency>
            <!-- Some tests run the distribution, so it must be packed first. -->
            <groupId>dev.pharos</groupId>
            <artifactId>distribution</artifactId>
            <version>${project.version}</version>
            <type>pom</type>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>com.tngtech.archunit</groupId>
            <artifactId>archunit</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.assertj</groupId>
            <artifactId>assertj-core</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.awaitility</groupId>
            <artifactId>awaitility</artifactId>
        </dependency>
        <dependency>
            <groupId>org.junit.jupiter</groupId>
            <artifactId>junit-jupiter</artifactId>
            <scope>test</scope>
        </dependency>
        <!-- JUnit's exception that skips a test. The class Tools throws it for a missing program. -->
        <dependency>
            <groupId>org.opentest4j</groupId>
            <artifactId>opentest4j</artifactId>
            <version>1.3.0</version>
        </dependency>
        <!-- The compiler needs these annotations to read the classes of the PostgreSQL driver. -->
        <dependency>
            <groupId>org.checkerframework</groupId>
            <artifactId>checker-qual</artifactId>
            <version>${checker-qual.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>dev.pharos</groupId>
            <artifactId>support</artifactId>
            <type>test-jar</type>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>dev.pharos</groupId>
            <artifactId>service</artifactId>
            <type>test-jar</type>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <artifactId>maven-surefire-plugin</artifactId>
                <configuration>
                    <includes combine.self="override" />
                    <includesFile>${project.basedir}/${tests.list}</includesFile>
                </configuration>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <!-- Runs the system tests in addition to the main tests. -->
        <profile>
            <id>system</id>
            <properties>
                <tests.list>test-classes.txt</tests.list>
            </properties>
        </profile>
    </profiles>
</project>
