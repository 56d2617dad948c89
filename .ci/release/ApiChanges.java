/* SPDX-License-Identifier: Apache-2.0 */
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/**
 * Compares the incompatible changes in japicmp's XML reports with the list of intended ones, and fails unless both are the same.
 * japicmp's own exclusions cannot do that: they accept every change of an element, and stay silent if there is none.
 *
 * <p>Usage: {@code java ApiChanges.java LIST REPORT...}. A list that does not exist is empty.
 */
final class ApiChanges {
    private static final String CLASS_REMOVED = ": class removed";

    private ApiChanges() {}

    public static void main(String[] arguments) throws Exception {
        Path list = Path.of(arguments[0]);
        Set<String> found = new TreeSet<>();
        for (String report : List.of(arguments).subList(1, arguments.length)) {
            Element root = DocumentBuilderFactory.newInstance()
                    .newDocumentBuilder()
                    .parse(Path.of(report).toFile())
                    .getDocumentElement();
            found.addAll(changesIn(root));
        }
        Set<String> intended = read(list);
        print("These incompatible changes are not in " + list + ". Undo them, or list them with a reason:", found, intended);
        print("These changes are in " + list + ", but did not occur. Delete their lines:", intended, found);
        System.exit(found.equals(intended) ? 0 : 1);
    }

    private static Set<String> read(Path list) throws IOException {
        List<String> lines = Files.exists(list) ? Files.readAllLines(list) : List.of();
        return lines.stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static void print(String heading, Set<String> lines, Set<String> except) {
        if (!except.containsAll(lines)) {
            System.err.println(heading);
            lines.stream().filter(line -> !except.contains(line)).forEach(System.err::println);
        }
    }

    /** The removal of a class stands for that of its members and nested classes. */
    private static Set<String> changesIn(Element report) {
        Set<String> changes = new TreeSet<>();
        for (Element type : entries(report, "classes")) {
            String name = type.getAttribute("fullyQualifiedName");
            collect(type, name, changes);
            for (String group : List.of("constructors", "methods", "fields")) {
                entries(type, group).forEach(member -> collect(member, name + "#" + signature(member), changes));
            }
            for (Element supertype : entries(type, "interfaces")) {
                collect(supertype, name + " implements " + supertype.getAttribute("fullyQualifiedName"), changes);
            }
        }
        for (String removal : List.copyOf(changes)) {
            if (removal.endsWith(CLASS_REMOVED)) {
                String type = removal.replace(CLASS_REMOVED, "");
                changes.removeIf(change -> !change.equals(removal)
                        && change.startsWith(type)
                        && "#$: ".indexOf(change.charAt(type.length())) >= 0);
            }
        }
        return changes;
    }

    /** Includes the element's parts, such as its parameters or its superclass, but not the members and interfaces of a class. */
    private static void collect(Element element, String name, Set<String> changes) {
        if (element.getTagName().equals("compatibilityChange")
                && !(element.getAttribute("binaryCompatible").equals("true")
                        && element.getAttribute("sourceCompatible").equals("true"))) {
            changes.add(name + ": " + element.getAttribute("type").toLowerCase(Locale.ROOT).replace('_', ' '));
        }
        for (Element part : children(element)) {
            if (!List.of("constructors", "methods", "fields", "interfaces").contains(part.getTagName())) {
                collect(part, name, changes);
            }
        }
    }

    private static String signature(Element member) {
        String name = withoutQualifier(member.getAttribute("name"));
        return member.getTagName().equals("field")
                ? name
                : entries(member, "parameters").stream()
                        .map(parameter -> withoutQualifier(parameter.getAttribute("type")))
                        .collect(Collectors.joining(", ", name + "(", ")"));
    }

    private static String withoutQualifier(String name) {
        return name.replaceFirst(".*[.$]", "");
    }

    private static List<Element> entries(Element parent, String group) {
        return children(parent).stream()
                .filter(child -> child.getTagName().equals(group))
                .flatMap(child -> children(child).stream())
                .toList();
    }

    private static List<Element> children(Element parent) {
        List<Element> children = new ArrayList<>();
        for (Node child = parent.getFirstChild(); child != null; child = child.getNextSibling()) {
            if (child instanceof Element element) {
                children.add(element);
            }
        }
        return children;
    }
}
