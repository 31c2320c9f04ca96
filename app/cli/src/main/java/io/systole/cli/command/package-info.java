/// Code that all commands share: options, exit codes, failures, the terminal, completion and manual pages.
@NullMarked
package io.systole.cli.command;

import org.jspecify.annotations.NullMarked;
