package io.systole.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SpellingSuggestionTest {
    private static Optional<String> guess(String wrong, String... known) {
        return new SpellingSuggestion(List.of(known)).nearest(wrong);
    }

    @Test
    void theNearestNameIsSuggested() {
        assertEquals(Optional.of("db"), guess("db1", "web", "db"));
        assertEquals(Optional.of("web"), guess("wbe", "db", "web"));
        assertEquals(Optional.of("database-2"), guess("databse-2", "database-1", "database-2"));
    }

    @Test
    void upperAndLowerCaseCountAsEqual() {
        assertEquals(Optional.of("Web"), guess("WEB", "Wet", "Web"));
    }

    @Test
    void aDistantNameIsNotSuggested() {
        assertEquals(Optional.empty(), guess("proxy", "db", "web"));
        assertEquals(Optional.empty(), guess("db", "ws"));
        assertEquals(Optional.empty(), guess("anything"));
    }

    @Test
    void lettersMayBeMissingAddedWrongOrSwapped() {
        assertEquals(1, SpellingSuggestion.editDistance("apache", "apche"));
        assertEquals(1, SpellingSuggestion.editDistance("apche", "apache"));
        assertEquals(1, SpellingSuggestion.editDistance("apache", "apachf"));
        assertEquals(1, SpellingSuggestion.editDistance("apache", "paache"));
        assertEquals(3, SpellingSuggestion.editDistance("kitten", "sitting"));
        assertEquals(4, SpellingSuggestion.editDistance("", "four"));
    }
}
