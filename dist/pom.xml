<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.quorate</groupId>
    <artifactId>quorate</artifactId>
    <version>0.3.0</version>
  </parent>

  <artifactId>quorate-dist</artifactId>
  <name>Quorate package</name>
  <description>What users get: an archive with a Java of its own, the files of the operator's image, the chart.</description>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <!-- The content of the image. The Dockerfile copies this directory. -->
    <image>${project.build.directory}/image</image>
    <root>${maven.multiModuleProjectDirectory}</root>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.quorate</groupId>
      <artifactId>quorate-operator</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quorate</groupId>
      <artifactId>quorate-cli</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quorate</groupId>
      <artifactId>quorate-agent</artifactId>
    </dependency>
    <dependency>
      <!-- For the operator's training run. It is not part of the image. -->
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-server-mock</artifactId>
      <scope>provided</scope>
      <exclusions>
        <!-- Its older versions would replace the client's in the image. -->
        <exclusion>
          <groupId>io.vertx</groupId>
          <artifactId>vertx-web-common</artifactId>
        </exclusion>
        <exclusion>
          <groupId>io.vertx</groupId>
          <artifactId>vertx-auth-common</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-toolchains-plugin</artifactId>
        <configuration>
          <!-- Always select a toolchain. Otherwise, if Maven itself runs on a suitable JDK, the jlink on the PATH would be used. -->
          <useJdk>Never</useJdk>
        </configuration>
      </plugin>
      <plugin>
        <!-- jlink requires that its output directory does not exist, and outdated libraries must be removed. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>old-image</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>clean</goal>
            </goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${image}</directory>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- The manifest fixes the class path's order. A directory's order changes when it is copied, which invalidates the AOT cache. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <outputDirectory>${image}</outputDirectory>
          <finalName>quorate</finalName>
          <archive>
            <manifest>
              <mainClass>io.quorate.dist.Launcher</mainClass>
              <addClasspath>true</addClasspath>
              <classpathPrefix>lib/</classpathPrefix>
            </manifest>
            <manifestEntries>
              <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
            </manifestEntries>
          </archive>
        </configuration>
        <executions>
          <execution>
            <!-- With all libraries on its class path, the guard would need twice the memory. -->
            <id>guard</id>
            <phase>package</phase>
            <goals>
              <goal>jar</goal>
            </goals>
            <configuration>
              <classifier>guard</classifier>
              <includes>
                <include>io/quorate/agent/GuardRehearsal.class</include>
              </includes>
              <archive combine.self="override">
                <manifestEntries>
                  <Class-Path>lib/quorate-agent-${project.version}.jar lib/quorate-protocol-${project.version}.jar lib/quorate-core-${project.version}.jar</Class-Path>
                </manifestEntries>
              </archive>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>libraries</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${image}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>agent</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <!-- Only the agent's own dependencies: Java would open every library, and load BouncyCastle as a security provider. -->
                <loadfile property="agent.dependencies" srcFile="${root}/agent/target/classpath">
                  <filterchain>
                    <replacestring from="${path.separator}" to=" "/>
                  </filterchain>
                </loadfile>
                <pathconvert property="agent.missing" setonempty="false">
                  <restrict>
                    <filelist dir="${image}" files="${agent.dependencies}"/>
                    <not>
                      <exists/>
                    </not>
                  </restrict>
                </pathconvert>
                <fail if="agent.missing" message="The agent needs ${agent.missing}, but the image has another version: pin one in the root pom.xml."/>
                <jar destfile="${image}/quorate-agent.jar">
                  <manifest>
                    <attribute name="Class-Path" value="lib/quorate-agent-${project.version}.jar ${agent.dependencies}"/>
                  </manifest>
                </jar>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>status</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <!-- Java opens every library on the class path when it starts. -->
                <manifestclasspath property="status.libraries" jarfile="${image}/quorate-status.jar">
                  <classpath>
                    <fileset dir="${image}/lib" includes="quorate-cli-* quorate-core-* quorate-crds-* jackson-core-* jackson-databind-* jackson-annotations-* kubernetes-client-api-* kubernetes-model-core-* kubernetes-model-common-*"/>
                  </classpath>
                </manifestclasspath>
                <jar destfile="${image}/quorate-status.jar">
                  <manifest>
                    <attribute name="Main-Class" value="io.quorate.cli.QuickStatus"/>
                    <attribute name="Class-Path" value="${status.libraries}"/>
                  </manifest>
                </jar>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- After the phase package, at whose end the archive is written. -->
            <id>krew</id>
            <phase>verify</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <checksum file="${project.build.directory}/quorate-${project.version}.tar.gz" algorithm="SHA-256" property="archive.sha256"/>
                <condition property="krew.os" value="darwin" else="linux">
                  <os family="mac"/>
                </condition>
                <condition property="krew.arch" value="arm64" else="amd64">
                  <os arch="aarch64"/>
                </condition>
                <copy file="src/main/krew/quorate.yaml" todir="${project.build.directory}/krew" overwrite="true">
                  <filterset>
                    <filter token="VERSION" value="${project.version}"/>
                    <filter token="SHA256" value="${archive.sha256}"/>
                    <filter token="OS" value="${krew.os}"/>
                    <filter token="ARCH" value="${krew.arch}"/>
                  </filterset>
                </copy>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>one-age</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <copy file="${root}/LICENSE" todir="${image}"/>
                <!-- The AOT cache is valid only for the libraries' modification times at its creation. The archive sets this time. -->
                <touch datetime="${project.build.outputTimestamp}" pattern="yyyy-MM-dd'T'HH:mm:ssX">
                  <fileset dir="${image}"/>
                </touch>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- -XX:-AOTAdapterCaching keeps machine code out of the AOT caches. JDK 25 can run it on another processor unchecked (JDK-8388703). -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>runtime</id>
            <phase>package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>jlink</executable>
              <arguments>
                <argument>--add-modules</argument>
                <argument>java.base,java.logging,java.management,java.naming,java.net.http,java.xml,jdk.httpserver,jdk.management,jdk.net,jdk.unsupported</argument>
                <argument>--strip-java-debug-attributes</argument>
                <argument>--no-man-pages</argument>
                <argument>--no-header-files</argument>
                <argument>--compress=zip-6</argument>
                <argument>--output</argument>
                <argument>${image}/runtime</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <id>operator-aot-cache</id>
            <phase>package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>java</executable>
              <classpathScope>compile</classpathScope>
              <arguments>
                <argument>--sun-misc-unsafe-memory-access=allow</argument>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>-cp</argument>
                <classpath/>
                <argument>io.quorate.dist.OperatorRehearsal</argument>
                <argument>${image}/runtime/bin/java</argument>
                <argument>-XX:AOTCacheOutput=${image}/quorate.aot</argument>
                <argument>-Xlog:aot=error</argument>
                <argument>-XX:+UnlockDiagnosticVMOptions</argument>
                <argument>-XX:-AOTAdapterCaching</argument>
                <argument>-XX:+UseSerialGC</argument>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>-jar</argument>
                <argument>${image}/quorate.jar</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <!-- Only the archive gets this cache. With the operator's cache, each command would first load all of the operator's classes. -->
            <id>cli-aot-cache</id>
            <phase>package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${image}/runtime/bin/java</executable>
              <arguments>
                <argument>-XX:AOTCacheOutput=${project.build.directory}/cli.aot</argument>
                <argument>-Xlog:aot=error</argument>
                <argument>-XX:+UnlockDiagnosticVMOptions</argument>
                <argument>-XX:-AOTAdapterCaching</argument>
                <argument>-XX:+UseSerialGC</argument>
                <argument>-cp</argument>
                <argument>${image}/quorate.jar</argument>
                <argument>io.quorate.dist.CliRehearsal</argument>
                <argument>../examples/postgresql.yaml</argument>
                <argument>../examples/fencing-method.yaml</argument>
                <argument>../examples/relocation.yaml</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <!-- Only the archive gets this cache, because the image has no kubectl. -->
            <id>status-aot-cache</id>
            <phase>package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${image}/runtime/bin/java</executable>
              <environmentVariables>
                <PATH>${project.basedir}/src/main/rehearsal</PATH>
              </environmentVariables>
              <outputFile>${project.build.directory}/status-aot.log</outputFile>
              <arguments>
                <argument>-XX:AOTCacheOutput=${project.build.directory}/status.aot</argument>
                <argument>-Xlog:aot=error</argument>
                <argument>-XX:+UnlockDiagnosticVMOptions</argument>
                <argument>-XX:-AOTAdapterCaching</argument>
                <argument>-XX:+UseSerialGC</argument>
                <argument>-Djdk.reflect.useNativeAccessorOnly=true</argument>
                <argument>-jar</argument>
                <argument>${image}/quorate-status.jar</argument>
                <argument>status</argument>
                <argument>-A</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <id>agent-aot-cache</id>
            <phase>package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${image}/runtime/bin/java</executable>
              <arguments>
                <argument>--enable-native-access=ALL-UNNAMED</argument>
                <argument>--sun-misc-unsafe-memory-access=allow</argument>
                <argument>-cp</argument>
                <argument>${image}/quorate.jar</argument>
                <argument>io.quorate.agent.AgentRehearsal</argument>
                <!-- The agent's options must match those in the chart; otherwise the JVM rejects the cache. -->
                <argument>${image}/runtime/bin/java</argument>
                <argument>-XX:AOTCacheOutput=${image}/agent.aot</argument>
                <argument>-Xlog:aot=error</argument>
                <argument>-XX:+UnlockDiagnosticVMOptions</argument>
                <argument>-XX:-AOTAdapterCaching</argument>
                <argument>-XX:+UseSerialGC</argument>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>-Dio.netty.allocator.type=unpooled</argument>
                <argument>--enable-native-access=ALL-UNNAMED</argument>
                <argument>--sun-misc-unsafe-memory-access=allow</argument>
                <argument>-cp</argument>
                <argument>${image}/quorate-agent.jar</argument>
                <argument>io.quorate.agent.Main</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <id>guard-aot-cache</id>
            <phase>package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${image}/runtime/bin/java</executable>
              <arguments>
                <argument>-XX:AOTCacheOutput=${image}/guard.aot</argument>
                <argument>-Xlog:aot=error</argument>
                <argument>-XX:+UnlockDiagnosticVMOptions</argument>
                <argument>-XX:-AOTAdapterCaching</argument>
                <argument>-XX:+UseSerialGC</argument>
                <argument>-Xint</argument>
                <argument>--enable-native-access=ALL-UNNAMED</argument>
                <argument>-cp</argument>
                <argument>${image}/quorate-guard.jar</argument>
                <argument>io.quorate.agent.GuardRehearsal</argument>
                <argument>${project.build.directory}/guard</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>sbom</id>
            <phase>package</phase>
            <goals>
              <goal>makeBom</goal>
            </goals>
            <configuration>
              <outputDirectory>${image}</outputDirectory>
              <outputName>sbom.cdx</outputName>
              <outputFormat>json</outputFormat>
              <projectType>application</projectType>
              <includeProvidedScope>false</includeProvidedScope>
              <skipAttach>true</skipAttach>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>license-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>licences</id>
            <phase>package</phase>
            <goals>
              <goal>add-third-party</goal>
            </goals>
            <configuration>
              <outputDirectory>${image}</outputDirectory>
              <excludedScopes>provided</excludedScopes>
              <excludedGroups>io\.quorate</excludedGroups>
              <failOnMissing>true</failOnMissing>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-assembly-plugin</artifactId>
        <configuration>
          <appendAssemblyId>false</appendAssemblyId>
          <attach>false</attach>
          <finalName>quorate-${project.version}</finalName>
          <tarLongFileMode>posix</tarLongFileMode>
        </configuration>
        <executions>
          <execution>
            <id>archives</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <descriptors>
                <descriptor>src/main/assembly/package.xml</descriptor>
                <descriptor>src/main/assembly/chart.xml</descriptor>
              </descriptors>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
