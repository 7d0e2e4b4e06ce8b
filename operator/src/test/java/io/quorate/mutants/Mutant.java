package io.quorate.mutants;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.quorate.sampling.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A safety rule taken out: a small change of one source file, compiled in memory.
 *
 * @param rule what the rule says
 * @param file below {@code src/main/java/io/quorate}
 * @param find text that occurs there once; white space between tokens is ignored
 * @param replace what stands there without the rule
 */
record Mutant(String rule, String file, String find, String replace) {

    private static final Pattern TOKEN = Pattern.compile("\\w+|\\S");

    /** Reads the mutants of all packages. Each package has a YAML file of its own. */
    static List<Mutant> all() throws IOException {
        var reader = new YAMLMapper().readerForListOf(Mutant.class);
        var mutants = new ArrayList<Mutant>();
        try (var files = Files.list(Checkout.ROOT.resolve("operator/src/test/resources/io/quorate/mutants"))) {
            for (var file : files.sorted().toList()) {
                mutants.addAll(reader.<List<Mutant>>readValue(file.toFile()));
            }
        }
        return mutants;
    }

    /** Name of the class that the file holds. */
    String className() {
        return "io.quorate." + file.replace('/', '.').replace(".java", "");
    }

    /** The same place, and nothing changed there. */
    Mutant undone() { return new Mutant(rule, file, find, find); }

    /** The source without the rule. */
    String source() throws IOException {
        var source = Files.readString(Checkout.source(file));
        var words = TOKEN.matcher(find).results().map(t -> Pattern.quote(t.group()))
                .collect(Collectors.joining("\\s*"));
        var places = Pattern.compile(words).matcher(source).results().toList();
        if (places.size() != 1) {
            throw new IllegalStateException(file + ": '" + find + "' stands there " + places.size()
                    + " times; the mutant '" + rule + "' must follow the code");
        }
        return source.substring(0, places.getFirst().start()) + replace + source.substring(places.getFirst().end());
    }
}
