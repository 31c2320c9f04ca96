package io.systole.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.systole.control.text.format.WhyText;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/// Asks the question of every file in `answers/`. `-Drewrite=true` writes the answers into the files; read them as the one
/// who asked before you keep them.
class AnswersTest {
    @TestFactory
    Stream<DynamicTest> everyQuestionGetsItsExpectedAnswer() throws IOException {
        return Question.all().stream().map(it -> dynamicTest(it.scenario().name(), () -> ask(it)));
    }

    private static void ask(Question question) throws IOException {
        String answer = WhyText.render(question.answers()).strip();
        if (ProjectDirectory.rewrites()) question.scenario().rewrite(answer);
        else assertEquals(question.scenario().expected(), answer);
    }
}
