package io.quorate.agent.host;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.StructLayout;
import java.lang.invoke.MethodHandle;
import java.util.Arrays;
import java.util.Map;

/** The system calls that Java has no API for. The constants of the callers are the same on amd64 and arm64. */
public final class Libc {

    public static final int O_RDONLY = 0;
    public static final int O_WRONLY = 1;
    public static final int EBUSY = 16;

    /** A system call has failed. */
    public static final class Failure extends IOException {

        private static final long serialVersionUID = 1L;
        private static final Map<Integer, String> NAMES = Map.of(1, "operation not permitted", 2, "no such file", 5,
                "input/output error",
                13, "permission denied", EBUSY, "device or resource busy", 19, "no such device", 22, "invalid argument",
                25, "inappropriate ioctl",
                95, "operation not supported");

        private final int errno;

        public Failure(String function, int errno) {
            super(function + " failed: " + NAMES.getOrDefault(errno, "errno " + errno));
            this.errno = errno;
        }

        public int errno() { return errno; }
    }

    private static final int MAX_ARGUMENTS = 5;
    private static final int O_NONBLOCK = 04000;
    private static final int O_CLOEXEC = 02000000;
    private static final StructLayout CALL_STATE = Linker.Option.captureStateLayout();
    private static final long ERRNO_OFFSET = CALL_STATE.byteOffset(MemoryLayout.PathElement.groupElement("errno"));
    /**
     * One handle serves all functions, because each signature would cost the guard memory. Linux passes integers and pointers in the same
     * registers, also to variadic functions, and a function ignores the registers that it does not need.
     */
    @SuppressWarnings("restricted")
    private static final MethodHandle CALL = Linker.nativeLinker().downcallHandle(
            FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
            Linker.Option.captureCallState("errno"));

    private Libc() {}

    /** Loads everything that a call needs, which takes much longer than the call. */
    public static void load() throws Failure {
        call("getpid");
    }

    /** Returns the file descriptor. It does not block on a FIFO or a terminal. */
    public static int open(String path, int mode) throws Failure {
        try (var memory = Arena.ofConfined()) {
            return call("open", memory.allocateFrom(path).address(), mode | O_NONBLOCK | O_CLOEXEC);
        }
    }

    /** Passes a structure of integers to the kernel, and returns it as the kernel has left it. */
    public static int[] ioctl(int descriptor, long request, int... structure) throws Failure {
        try (var memory = Arena.ofConfined()) {
            var argument = memory.allocateFrom(JAVA_INT, structure);
            call("ioctl", descriptor, request, argument.address());
            return argument.toArray(JAVA_INT);
        }
    }

    /**
     * Calls a function of the C library that returns -1 on failure.
     *
     * @param arguments at most five integers or addresses
     */
    public static int call(String function, long... arguments) throws Failure {
        var a = Arrays.copyOf(arguments, MAX_ARGUMENTS);
        try (var memory = Arena.ofConfined()) {
            var state = memory.allocate(CALL_STATE);
            var result = invoke(Linker.nativeLinker().defaultLookup().findOrThrow(function), state, a);
            if (result == -1) {
                throw new Failure(function, state.get(JAVA_INT, ERRNO_OFFSET));
            }
            return result;
        }
    }

    private static int invoke(MemorySegment function, MemorySegment state, long[] a) {
        try {
            return (int) CALL.invokeExact(function, state, a[0], a[1], a[2], a[3], a[4]);
        } catch (Throwable e) {
            // A method handle declares Throwable, but native code throws nothing.
            throw new IllegalStateException(e);
        }
    }
}
