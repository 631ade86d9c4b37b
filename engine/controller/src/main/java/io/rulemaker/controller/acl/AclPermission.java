package io.rulemaker.controller.acl;

import io.rulemaker.cib.Element;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Grants or denies access to a set of CIB elements (L-37).
 *
 * @param selection finds the elements, by {@code xpath}, {@code reference} or {@code object-type}
 * @param byId whether the element is selected by ID alone; any user with write access could give
 *     that ID to another element
 */
record AclPermission(
    Kind kind, Function<AclDocument, Collection<Element>> selection, boolean byId) {
  /** Matches an XPath that selects by ID regardless of the tag, such as {@code //*[@id='web']}. */
  private static final Pattern ANYTHING_BY_ID =
      Pattern.compile(".*\\*\\[[^\\[\\]]*@id[^\\[\\]]*\\]");

  /** The access levels, in order of precedence when several apply to one element. */
  enum Kind {
    DENY,
    WRITE,
    READ;

    boolean mayRead() {
      return this != DENY;
    }

    boolean mayWrite() {
      return this == WRITE;
    }

    static Optional<Kind> of(String text) {
      return List.of(values()).stream()
          .filter(kind -> kind.name().toLowerCase(Locale.ROOT).equals(text))
          .findFirst();
    }
  }

  /** Reads an {@code acl_permission} element. An invalid kind denies all access. */
  static AclPermission read(Element permission) {
    Optional<Kind> kind = Kind.of(permission.get("kind"));
    if (kind.isEmpty()) {
      return new AclPermission(Kind.DENY, document -> List.of(document.root()), false);
    }
    String type = permission.get("object-type");
    String attribute = permission.get("attribute");
    if (permission.has("xpath")) {
      // An invalid XPath expression must not widen access: it selects the root in a deny
      // permission, and nothing in any other permission.
      boolean denies = kind.get() == Kind.DENY;
      String xpath = permission.get("xpath");
      Function<AclDocument, Collection<Element>> selection =
          document -> document.at(xpath, denies ? List.of(document.root()) : List.of());
      return new AclPermission(kind.get(), selection, ANYTHING_BY_ID.matcher(xpath).matches());
    }
    if (permission.has("reference")) {
      return new AclPermission(
          kind.get(), document -> document.named(permission.get("reference")), true);
    }
    return new AclPermission(kind.get(), document -> document.ofType(type, attribute), false);
  }
}
