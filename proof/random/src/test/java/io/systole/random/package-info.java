/// Checks what must hold for any document with random ones.
///
/// A document is generated from a list of numbers, the *choices*: some give a small valid cluster, others damage a real one.
/// Each list has its own seed: the same ones in every build, fresh ones with `-Prandom`. Instead of shrinking
/// the lists, we reduce a document that breaks a promise by removing elements, and save it in `target/findings`.
@NullMarked
package io.systole.random;

import org.jspecify.annotations.NullMarked;
