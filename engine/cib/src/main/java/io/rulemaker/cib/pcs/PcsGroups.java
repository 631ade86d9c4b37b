package io.rulemaker.cib.pcs;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.crmsh.CrmshLoader;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.ConfigurationTree;
import io.rulemaker.cib.edit.EditException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Adds resources to groups and removes resources from groups. */
final class PcsGroups {
  private final ConfigurationEdit edit;
  private final PcsArguments words;
  private String before;
  private String after;

  PcsGroups(ConfigurationEdit edit, PcsArguments words) {
    this.edit = edit;
    this.words = words;
  }

  /** Parses an optional position of the form {@code before MEMBER} or {@code after MEMBER}. */
  void parsePosition() throws EditException {
    if (words.take("before")) {
      before = words.next("a member of the group");
    } else if (words.take("after")) {
      after = words.next("a member of the group");
    }
  }

  /**
   * Adds resources to a group, creating the group if it does not exist. The options {@code
   * --before} and {@code --after} specify the position.
   */
  String putInto(String id, List<String> members) throws EditException {
    before = before == null ? words.option("--before") : before;
    after = after == null ? words.option("--after") : after;
    Element group = edit.tree().findResource(id);
    if (group == null) {
      List<String> statement = new ArrayList<>(List.of("group", id));
      statement.addAll(members);
      new CrmshLoader(edit.result(), false).statement(statement);
      position(requireGroup(id)); // Rejects a position outside the new group.
    } else {
      int position = position(requireGroup(id));
      for (String name : members) {
        Element member = edit.tree().resource(name);
        if (!member.is("primitive") || ConfigurationTree.isResource(member.parent())) {
          throw new EditException(
              "'%s' already belongs to '%s'; remove it first with 'rulemaker resource ungroup'"
                  .formatted(name, member.parent().id()));
        }
        member.detach();
        group.insert(position++, member);
      }
    }
    edit.tree().resource(id);
    return "group " + id + " contains " + String.join(", ", members);
  }

  private Element requireGroup(String id) throws EditException {
    Element group = edit.tree().resource(id);
    if (!group.is("group")) {
      throw new EditException("'" + id + "' is a " + group.name() + ", not a group");
    }
    return group;
  }

  private int position(Element group) throws EditException {
    if (before == null && after == null) {
      return group.children().size();
    }
    Element other = edit.tree().resource(before == null ? after : before);
    int position = group.children().indexOf(other);
    if (position < 0) {
      throw new EditException("'" + other.id() + "' is not in group '" + group.id() + "'");
    }
    return before == null ? position + 1 : position;
  }

  /**
   * Moves members out of a group and places them after it as standalone resources. If {@code
   * members} is empty or names all members, dissolves the group.
   */
  String removeFromGroup(String id, List<String> members) throws EditException {
    Element group = requireGroup(id);
    Set<Element> removed = new LinkedHashSet<>();
    for (String name : members) {
      Element member = edit.tree().resource(name);
      if (member.parent() != group) {
        throw new EditException("'" + name + "' is not in group '" + id + "'");
      }
      removed.add(member);
    }
    if (removed.isEmpty() || removed.size() == group.children("primitive").size()) {
      edit.delete(id);
      return "removed group " + id;
    }
    removed.forEach(ConfigurationTree::makeStandalone);
    return "removed " + String.join(", ", members) + " from group " + id;
  }
}
