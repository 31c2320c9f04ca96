package io.systole.host.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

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

    /// Returns the names of the domains that have a status file.
    public List<String> domains() throws IOException {
        return FileErrors.list(path).stream()
                .map(it -> String.valueOf(it.getFileName()))
                .filter(it -> it.endsWith(".xml"))
                .map(it -> it.replaceFirst("\\.xml$", ""))
                .toList();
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
