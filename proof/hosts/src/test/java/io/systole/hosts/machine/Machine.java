package io.systole.hosts.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Debian with its own kernel: systemd, and libvirt and sshd as the distribution configures them.
///
/// A [Host] is its hardware. So it has that host's network, and ends with it.
public final class Machine {
    /// What a machine boots.
    public enum Image {
        /// Debian 13 with AppArmor in User-mode Linux, from `make-machine-image`. It has the host's `/shared`.
        USER_MODE_LINUX("machine", "machine.sh"),
        /// Debian 12 as the dom0 of Xen in QEMU, from `make-xen-image`.
        XEN("xen", "xen-machine.sh");

        private final String folder;
        private final String bootScript;

        Image(String name, String bootScript) {
            this.folder = "/var/cache/systole-tests/" + name;
            this.bootScript = bootScript;
        }

        public boolean isMade() {
            return Files.exists(Path.of(folder, "made-by"));
        }

        /// The image's files. What a host changes there stays on its own disk.
        public String tree() {
            return folder + "/tree";
        }
    }

    private static final String SSH =
            "ssh -o BatchMode=yes -o ConnectTimeout=60 -o ControlMaster=auto -o ControlPersist=yes -S /srv/ssh";

    private final Host hardware;
    private final Image image;
    private final Process kernel;

    private Machine(Host hardware, Image image, Process kernel) {
        this.hardware = hardware;
        this.image = image;
        this.kernel = kernel;
    }

    /// Returns at once. The machine answers when it has booted.
    ///
    /// @param core any number; in User-mode Linux, machines with consecutive ones run on different cores
    public static Machine switchOn(Host hardware, Image image, int core) throws IOException {
        Process kernel =
                hardware.start(
                        "bash",
                        "-c",
                        Hosts.script("connect-machine.sh") + Hosts.script(image.bootScript),
                        "machine",
                        image.folder,
                        hardware.name(),
                        addressOn(hardware),
                        String.valueOf(core % Runtime.getRuntime().availableProcessors()));
        return new Machine(hardware, image, kernel);
    }

    private static String addressOn(Host hardware) {
        return "10.77.0." + (100 + hardware.number());
    }

    /// Makes reading the clock cheap for the programs that start from now on, and so a start of QEMU quicker.
    public void useCoarseClock() throws IOException {
        hardware.write("/tmp/clock.c", Hosts.script("coarse-clock.c"));
        hardware.run("gcc -O2 -shared -fPIC -o /shared/%s.so /tmp/clock.c".formatted(name()));
        run(
                "cp /shared/$HOSTNAME.so /usr/lib/coarse-clock.so; echo /usr/lib/coarse-clock.so >/etc/ld.so.preload");
    }

    public String name() {
        return hardware.name();
    }

    public String address() {
        return addressOn(hardware);
    }

    public boolean isOn() {
        return kernel.isAlive();
    }

    public Host hardware() {
        return hardware;
    }

    /// Runs lines of bash as root, and returns their output. Throws an exception if one fails, or after 15 minutes.
    public String run(String lines) {
        return attempt("set -e; " + lines).expectSuccess();
    }

    /// Runs lines of bash that may fail.
    public Command attempt(String lines) {
        return attempt(lines, new byte[0]);
    }

    public void write(String file, String text) {
        attempt("cat >" + file, text.getBytes(UTF_8)).expectSuccess();
    }

    /// Installs a Debian package as the manual says.
    public String install(Path file) {
        hardware.receive(file, "/shared/%s.deb".formatted(name()));
        return run(
                "apt-get install --yes --allow-downgrades --no-install-recommends /shared/%s.deb"
                        .formatted(name()));
    }

    private Command attempt(String lines, byte[] input) {
        try {
            if (!isOn()) throw new IllegalStateException(name() + " is off: " + console());
            // Tests look for whole sentences in what `systole` prints.
            Process ssh =
                    hardware.start(
                            "sh",
                            "-c",
                            "exec timeout 15m chroot %s %s %s \"$0\""
                                    .formatted(image.tree(), SSH, address()),
                            "export COLUMNS=1000; " + lines);
            try (OutputStream in = ssh.getOutputStream()) {
                in.write(input);
            }
            String output = new String(ssh.getInputStream().readAllBytes(), UTF_8).strip();
            return new Command(name() + ": " + lines, ssh.onExit().join().exitValue(), output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String console() throws IOException {
        String output = new String(kernel.getInputStream().readAllBytes(), UTF_8);
        return output
                + hardware.attempt("tail -n 40 /shared/%s.console".formatted(name())).output();
    }

    @Override
    public String toString() {
        return name();
    }
}
