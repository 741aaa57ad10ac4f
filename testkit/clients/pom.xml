<?xml version="1.0" encoding="UTF-8"?>
<!--
  Official Nacos clients with their dependencies. Each module compiles the test driver (driver/)
  against one client version, and copies the client's jars: nacos-X/target/*.jar and
  nacos-X/target/lib. The tests start them as processes, so that no client is ever on the classpath
  of Pharos or of its tests.
  The project has no parent, because the checks of Pharos reject the dependencies of old clients.
-->
<project xmlns="http://maven.apache.org/POM/4.0.0"
    xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <groupId>dev.pharos.clients</groupId>
    <artifactId>clients</artifactId>
    <version>0</version>
    <packaging>pom</packaging>
    <name>Pharos :: testkit :: official clients</name>

    <modules>
        <module>nacos-1.1</module>
        <module>nacos-1.4</module>
        <module>nacos-2.5</module>
        <module>nacos-3.1</module>
        <module>spring</module>
    </modules>

    <properties>
        <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
        <maven.compiler.release>17</maven.compiler.release>
        <nacos.version>none</nacos.version>
        <driver.extras>none</driver.extras>
        <driver.watch>before3</driver.watch>
        <driver.ai>before32</driver.ai>
    </properties>

    <dependencyManagement>
        <dependencies>
            <dependency>
                <groupId>com.alibaba.nacos</groupId>
                <artifactId>nacos-client</artifactId>
                <version>${nacos.version}</version>
            </dependency>
            <!-- The clients log to standard error, which the tests keep in a file. -->
            <dependency>
                <groupId>org.slf4j</groupId>
                <artifactId>slf4j-api</artifactId>
                <version>1.7.36</version>
            </dependency>
            <dependency>
                <groupId>org.slf4j</groupId>
                <artifactId>slf4j-simple</artifactId>
                <version>1.7.36</version>
                <scope>runtime</scope>
            </dependency>
        </dependencies>
    </dependencyManagement>

    <build>
        <sourceDirectory>${project.basedir}/../driver</sourceDirectory>
        <pluginManagement>
            <plugins>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-compiler-plugin</artifactId>
                    <version>3.16.0</version>
                    <configuration>
                        <includes>
                            <include>common/*.java</include>
                            <include>${driver.ai}/*.java</include>
                            <include>${driver.extras}/*.java</include>
                            <include>${driver.watch}/*.java</include>
                        </includes>
                        <implicit>none</implicit>
                        <proc>none</proc>
                    </configuration>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-dependency-plugin</artifactId>
                    <version>3.11.0</version>
                    <executions>
                        <execution>
                            <id>lib</id>
                            <phase>process-classes</phase>
                            <goals>
                                <goal>copy-dependencies</goal>
                            </goals>
                            <configuration>
                                <includeScope>runtime</includeScope>
                                <outputDirectory>${project.build.directory}/lib</outputDirectory>
                            </configuration>
                        </execution>
                    </executions>
                </plugin>
            </plugins>
        </pluginManagement>
    </build>

    <profiles>
        <profile>
            <!-- Clients that the default run of the tests neither builds nor starts. -->
            <id>clients</id>
            <modules>
                <module>nacos-3.2</module>
                <module>maintainer-3.2</module>
            </modules>
        </profile>
        <!-- The long tests log in to Keycloak with the newest client. -->
        <profile>
            <id>all</id>
            <modules>
                <module>nacos-3.2</module>
            </modules>
        </profile>
    </profiles>
</project>
