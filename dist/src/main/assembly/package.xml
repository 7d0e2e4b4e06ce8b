<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
          xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 https://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>package</id>
  <formats>
    <format>tar.gz</format>
  </formats>
  <files>
    <file>
      <source>${project.build.directory}/status.aot</source>
      <outputDirectory>/</outputDirectory>
    </file>
    <file>
      <source>${project.build.directory}/cli.aot</source>
      <outputDirectory>/</outputDirectory>
    </file>
  </files>
  <fileSets>
    <fileSet>
      <directory>${image}</directory>
      <outputDirectory>/</outputDirectory>
      <!-- The operator and the agents run from the image. -->
      <excludes>
        <exclude>quorate-agent.jar</exclude>
        <exclude>quorate-guard.jar</exclude>
        <exclude>quorate.aot</exclude>
        <exclude>agent.aot</exclude>
        <exclude>guard.aot</exclude>
      </excludes>
    </fileSet>
    <fileSet>
      <directory>src/main/bin</directory>
      <outputDirectory>bin</outputDirectory>
    </fileSet>
    <!-- Where a checkout has them, so that the documentation's commands fit. -->
    <fileSet>
      <directory>${root}</directory>
      <outputDirectory>/</outputDirectory>
      <includes>
        <include>*.md</include>
        <include>docs/**</include>
        <include>charts/**</include>
        <include>crds/*.yaml</include>
        <include>examples/**</include>
        <include>manifests/**</include>
      </includes>
    </fileSet>
  </fileSets>
</assembly>
