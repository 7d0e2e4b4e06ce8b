package io.quorate.core.reason;

/** Builds the commands that messages and remedies suggest for a group. */
public record Kubectl(String namespace, String group) {

    /** Returns a command in the group's namespace. The arguments must not need quoting. */
    public String run(String arguments) {
        return "kubectl -n " + namespace + " " + arguments;
    }

    /** Returns a command of the plugin for the group. */
    public String plugin(String subcommand) {
        return "kubectl quorate " + subcommand + " " + group + " -n " + namespace;
    }

    public Remedy editGroup(String text) { return new Remedy(text, "kubectl edit rg " + group + " -n " + namespace); }

    public Remedy describeGroup(String text) { return new Remedy(text, run("describe rg " + group)); }

    public Remedy describePod(String text, String pod) {
        return new Remedy(text, "kubectl describe pod " + pod + " -n " + namespace);
    }

    public static Remedy describeNode(String text, String node) {
        return new Remedy(text, "kubectl describe node " + node);
    }

    /** A kubelet can report any text as its boot ID, so it is quoted. */
    public static Remedy confirmStopped(String node, String bootId) {
        return new Remedy(precondition(node),
                "kubectl quorate confirm-stopped " + node + " --boot-id " + quote(bootId));
    }

    /** Returns the text of any remedy that declares a node off. */
    public static String precondition(String node) {
        return "Only after you have verified that " + node + " is powered off";
    }

    private static String quote(String word) {
        return !word.isEmpty() && word.chars()
                .allMatch(c -> (c < 128 && Character.isLetterOrDigit(c)) || c == '-' || c == '.' || c == '_')
                        ? word
                        : "'" + word.replace("'", "'\\''") + "'";
    }
}
