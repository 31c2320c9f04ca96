package io.systole.host.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/// The directory in which a libvirt driver keeps a status file for each running domain. The files show whether libvirt must be
/// queried at all; a query costs a process, and would start a socket-activated libvirt.
public record LibvirtRunDirectory(Path path) {
    /// @param root the root of the file system
    public static LibvirtRunDirectory of(Path root, String uri) {
        String driver = uri.replaceFirst("[+:].*", "");
        return new LibvirtRunDirectory(
                root.resolve("run/libvirt").resolve(driver.equals("xen") ? "libxl" : driver));
    }

    /// Returns the file that libvirt rewrites whenever the domain's state or devices change.
    public Path statusFile(String domain) {
        return path.resolve(domain + ".xml");
    }

    /// Returns whether there is a status file, or true if the directory can't be read.
    public boolean mayHaveGuests() {
        try (var files = Files.newDirectoryStream(path, "*.xml")) {
            return files.iterator().hasNext();
        } catch (NoSuchFileException neverStarted) {
            return false;
        } catch (IOException unreadable) {
            return true;
        }
    }
}
