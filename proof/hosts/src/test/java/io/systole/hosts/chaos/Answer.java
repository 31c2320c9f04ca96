package io.systole.hosts.chaos;

import io.systole.http.json.JsonReader;
import io.systole.http.json.MalformedJson;
import java.util.List;
import java.util.Map;

/// A JSON object that Systole has answered with.
record Answer(Map<?, ?> members) {

    static Answer parse(String json) {
        try {
            return new Answer((Map<?, ?>) JsonReader.read(json));
        } catch (MalformedJson e) {
            throw new AssertionError("no JSON: " + json, e);
        }
    }

    /// Empty if there is no such member.
    String text(String name) {
        return members.containsKey(name) ? String.valueOf(members.get(name)) : "";
    }

    Answer object(String name) {
        return new Answer((Map<?, ?>) required(name));
    }

    List<String> texts(String name) {
        return ((List<?>) required(name)).stream().map(String::valueOf).toList();
    }

    List<Answer> objects(String name) {
        return ((List<?>) required(name)).stream().map(it -> new Answer((Map<?, ?>) it)).toList();
    }

    private Object required(String name) {
        Object member = members.get(name);
        if (member == null) throw new AssertionError("no %s in %s".formatted(name, members));
        return member;
    }
}
