package io.quorate.core.record;

import java.util.Arrays;
import java.util.List;

/**
 * Assembles the messages that users read. A message consists of full sentences and puts commands in backticks. Text
 * from Kubernetes, from the cluster module or from a stored record may be either a fragment or a sentence.
 */
public final class Sentences {

    private Sentences() {}

    /** Joins the parts that are not empty. A part that is followed by another gets a period if it has none. */
    public static String join(List<String> parts) {
        var text = "";
        for (var part : parts) {
            if (!part.isEmpty()) {
                text = text.isEmpty() ? part : text + (text.endsWith(".") ? " " : ". ") + part;
            }
        }
        return text;
    }

    /** See {@link #join(List)}. */
    public static String join(String... parts) {
        return join(Arrays.asList(parts));
    }

    /** Returns a space and the detail in parentheses, without its final period; nothing if the detail is empty. */
    public static String detail(String detail) {
        return detail.isEmpty()
                ? ""
                : " (" + (detail.endsWith(".") ? detail.substring(0, detail.length() - 1) : detail) + ")";
    }
}
