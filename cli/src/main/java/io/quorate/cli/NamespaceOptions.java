package io.quorate.cli;

import java.util.Optional;
import io.quorate.cli.access.Namespaces;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** kubectl's options for namespaces. */
final class NamespaceOptions {

    @Option(names = {"-n",
            "--namespace"}, paramLabel = "NAME", converter = Name.class, description = "The namespace. Default: that of the kubeconfig context")
    private String namespace;

    @Option(names = {"-A", "--all-namespaces"}, description = "Look in all namespaces.")
    private boolean all;

    Namespaces scope() { return new Namespaces(Optional.ofNullable(namespace), all); }

    /** Accepts what can be the name of a Kubernetes object. */
    static final class Name implements ITypeConverter<String> {

        @Override
        public String convert(String value) {
            if (!Namespaces.isName(value)) {
                throw new TypeConversionException(
                        "'" + value + "' is not a name; use lowercase letters, digits, '-' and '.'");
            }
            return value;
        }
    }
}
