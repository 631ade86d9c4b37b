package io.rulemaker.tools.common;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.controller.acl.AccessControl;
import java.util.List;
import java.util.Optional;

/** Applies the ACLs in a CIB file to one user. The running cluster enforces its own ACLs. */
record UserView(String user) {

  /** Returns a copy of what the user may read. */
  Element readable(Element cib) {
    Optional<AccessControl> access = access(cib);
    if (access.isEmpty()) {
      return cib.copy();
    }
    Element plain = CibXml.withoutComments(cib);
    Element readable = access.get().readable(plain).orElseThrow(UserView::denied);
    if (!access.get().mayRead(plain, plain)) {
      plain.forEachAttribute((name, value) -> readable.set(name, null));
    }
    return readable;
  }

  void requirePermitted(Element before, Element after) {
    if (access(before)
        .flatMap(acl -> acl.refused(CibXml.withoutComments(before), CibXml.withoutComments(after)))
        .isPresent()) {
      throw denied();
    }
  }

  /** Returns whether the ACLs of a CIB apply to the user. */
  boolean isRestricted(Element cib) {
    return !AccessControl.isExempt(user)
        && Booleans.parse(Cibs.properties(cib.copy()).get("enable-acl")).orElse(false);
  }

  boolean isUnknown(Element cib) {
    return isRestricted(cib)
        && cib.findAll(
                each ->
                    (each.is("acl_target") || each.is("acl_user"))
                        && user.equals(each.get("name", each.id())))
            .isEmpty();
  }

  private Optional<AccessControl> access(Element cib) {
    if (!isRestricted(cib)) {
      return Optional.empty();
    }
    return Optional.of(
        AccessControl.of(Cibs.upgraded(CibXml.withoutComments(cib)), user, List.of()));
  }

  private static ToolException denied() {
    return ExitStatus.INSUFFICIENT_PRIV.exception("Permission denied");
  }
}
