package dev.pharos.server.files;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.attribute.PosixFilePermissions.asFileAttribute;
import static java.nio.file.attribute.PosixFilePermissions.fromString;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Keeps the other users of the machine out of files and folders. It uses the file modes on Unix,
 * and the access control lists on Windows.
 */
public final class OwnerOnly {
    private static final String FOLDER_MODE = "rwx------";

    /** The bit in the mode of a folder that many users share, such as {@code /tmp}. */
    private static final int STICKY = 0x200;

    private OwnerOnly() {}

    /** Creates an empty file that only its owner can read. Fails if the file exists. */
    public static Path createFile(Path file) throws IOException {
        return Platform.IS_WINDOWS
                ? withOwnAcl(Files.createFile(file))
                : Files.createFile(file, asFileAttribute(fromString("rw-------")));
    }

    /**
     * Creates a folder that only its owner can open. An existing folder stays unchanged, and
     * missing parents get the usual permissions.
     */
    public static Path createFolder(Path folder) throws IOException {
        if (Files.isDirectory(folder)) {
            return folder;
        }
        Path parent = folder.toAbsolutePath().getParent();
        if (parent != null && !Files.isDirectory(parent)) {
            Files.createDirectories(parent);
        }
        return Platform.IS_WINDOWS
                ? withOwnAcl(Files.createDirectories(folder))
                : Files.createDirectories(folder, asFileAttribute(fromString(FOLDER_MODE)));
    }

    /**
     * Closes an existing folder to all other users. The folder may belong to somebody else, as a
     * mounted volume often does. Then this method closes the user's entries in the folder instead.
     *
     * @return the paths whose permissions could not be changed
     */
    public static List<Path> restrict(Path folder, UserPrincipal user) throws IOException {
        if (Platform.IS_WINDOWS) {
            // Windows ignores the rights of a folder when somebody opens a file by its full path.
            try (Stream<Path> all = Files.walk(folder)) {
                return all.filter(path -> !setAcl(path)).toList();
            }
        }
        boolean isShared = ((int) Files.getAttribute(folder, "unix:mode") & STICKY) != 0;
        if (!isShared && Files.getOwner(folder).equals(user) && setMode(folder)) {
            return List.of();
        }
        List<Path> open = new ArrayList<>();
        for (String name : FileUtils.names(folder)) {
            Path entry = folder.resolve(name);
            if (Files.exists(entry)
                    && Files.getOwner(entry, NOFOLLOW_LINKS).equals(user)
                    && !setMode(entry)) {
                open.add(entry);
            }
        }
        return open;
    }

    private static boolean setMode(Path path) {
        try {
            Set<PosixFilePermission> mode = Files.getPosixFilePermissions(path);
            if (mode.retainAll(fromString(FOLDER_MODE))) {
                Files.setPosixFilePermissions(path, mode);
            }
            // Some network file systems ignore the change without an error.
            return Files.getPosixFilePermissions(path).equals(mode);
        } catch (IOException _) {
            return false;
        }
    }

    /** A file system without access control lists, such as FAT, keeps the path as it is. */
    private static Path withOwnAcl(Path path) {
        var _ = setAcl(path);
        return path;
    }

    /** Gives all rights to the owner and to the user of this process, and none to other users. */
    private static boolean setAcl(Path path) {
        var view = Files.getFileAttributeView(path, AclFileAttributeView.class);
        String name = ProcessHandle.current().info().user().orElse("");
        if (view == null || name.isEmpty()) {
            return false;
        }
        try {
            UserPrincipal self =
                    path.getFileSystem()
                            .getUserPrincipalLookupService()
                            .lookupPrincipalByName(name);
            view.setAcl(
                    Stream.of(view.getOwner(), self)
                            .distinct()
                            .map(user -> allRights(user, Files.isDirectory(path)))
                            .toList());
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private static AclEntry allRights(UserPrincipal user, boolean isInherited) {
        return AclEntry.newBuilder()
                .setType(AclEntryType.ALLOW)
                .setPrincipal(user)
                .setPermissions(EnumSet.allOf(AclEntryPermission.class))
                .setFlags(
                        isInherited
                                ? Set.of(AclEntryFlag.FILE_INHERIT, AclEntryFlag.DIRECTORY_INHERIT)
                                : Set.of())
                .build();
    }
}
