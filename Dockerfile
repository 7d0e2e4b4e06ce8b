# The operator's image:
#   docker buildx build --platform linux/amd64,linux/arm64 --tag REGISTRY/quorate:TAG --push .
FROM maven:3.9-eclipse-temurin-25 AS build
WORKDIR /source
COPY . .
RUN mvn -B -ntp -Pquick -Dmaven.test.skip=true -pl dist -am package

FROM gcr.io/distroless/base-nossl-debian13
LABEL org.opencontainers.image.title="Quorate" \
      org.opencontainers.image.description="Keeps workloads that must not run twice running on exactly one node of an ordered list." \
      org.opencontainers.image.version="0.3.0" \
      org.opencontainers.image.licenses="Apache-2.0"
COPY --from=build /source/dist/target/image /quorate
USER 65532:65532
EXPOSE 8080
# With arguments, the command line. Where the AOT cache does not fit, Java shall be silent, only slower.
ENTRYPOINT ["/quorate/runtime/bin/java", "-XX:AOTCache=/quorate/quorate.aot", "-Xlog:aot*=off,cds*=off", "-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching", "-jar", "/quorate/quorate.jar"]
