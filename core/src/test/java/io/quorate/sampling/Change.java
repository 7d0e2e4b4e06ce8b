package io.quorate.sampling;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * What git tells of this build: where on its line of history it stands, and what has changed of late.
 *
 * <p>
 * The change is what was committed within four hours before the commit that is built, by the commits' own dates, and what
 * is not committed yet: what is older was played when it was built itself. {@code -Dquorate.base=COMMIT} lets it begin
 * elsewhere, {@code -Dquorate.commit=COMMIT} draws as a build of that commit did.
 *
 * @param number grows by one with each commit; in a shallow clone, which cannot count, a number made of the commit's hash
 * @param files what has changed, from the root of the repository on
 * @param commit what the draw rests on, for people
 * @param since where the change begins, for people
 * @param again what Maven has to be told for the same draw
 */
public record Change(long number, Set<String> files, String commit, String since, String again) {

    private static final long PIECE_OF_WORK = 4 * 60 * 60;
    private static final Change UNKNOWN = new Change(0, Set.of(), "no commit (git tells of none)", "no commit", "");

    public Change {
        files = Set.copyOf(files);
    }

    /** @throws IllegalArgumentException if git does not know a commit that it was told */
    public static Change ofThisBuild() {
        return in(Path.of(""), Optional.ofNullable(System.getProperty("quorate.commit")),
                Optional.ofNullable(System.getProperty("quorate.base")));
    }

    static Change in(Path folder, Optional<String> commit, Optional<String> base) {
        var git = new Git(folder);
        if (commit.isEmpty() && git.run("rev-parse", "--verify", "HEAD").isEmpty()) {
            return UNKNOWN;
        }
        var built = git.commit(commit.orElse("HEAD"));
        var since = git.commit(base.orElseGet(() -> before(git, built)));
        var shallow = git.line("rev-parse", "--is-shallow-repository").equals("true");
        var number = shallow
                ? Long.parseLong(built.substring(0, 7), 16)
                : Long.parseLong(git.line("rev-list", "--count", built));
        var files = new HashSet<>(git.lines("diff", "--name-only", since));
        files.addAll(git.lines("ls-files", "--others", "--exclude-standard", "--full-name", ":/"));
        return new Change(number, files, built + (shallow ? " in a shallow clone" : ""), since,
                " -Dquorate.commit=" + built + " -Dquorate.base=" + since);
    }

    /** The newest commit that is no part of it, or else the oldest there is. */
    private static String before(Git git, String commit) {
        var made = Long.parseLong(git.line("log", "-1", "--format=%ct", commit));
        return git.lines("rev-list", "-1", "--first-parent", "--before=" + (made - PIECE_OF_WORK), commit).stream()
                .findFirst()
                .orElseGet(() -> git.lines("rev-list", "--first-parent", commit).getLast());
    }
}
