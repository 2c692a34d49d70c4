"""lint.py FILE...: finds checks that could pass although a command has failed, and wrong uses of the library."""

import json
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

# A node of shfmt's syntax tree.
Node = dict[str, Any]
Findings = Iterator[tuple[Node, str]]

LIBRARY = "".join(path.read_text() for path in Path(__file__).parent.glob("*.sh"))
FUNCTIONS = set(re.findall(r"^ *(\w+)\(\) ", LIBRARY, re.MULTILINE))
PARAMETERS = {name: words.split() for name, words in re.findall(r"^# ([a-z_]+)((?: [A-Z_.\[\]]+)*)(?::|$)", LIBRARY, re.MULTILINE)}
CHECKS = ("expect", "expect_like")
USE_CONDITION = "this can be true if the command fails; use prints, prints_other, prints_none_of or has_none"


def walk(tree: Any, stop_at: str = "") -> Iterator[Node]:
    """Yields all nodes, except those below a node of the type stop_at."""
    pending = [tree]
    while pending:
        item = pending.pop()
        if isinstance(item, list):
            pending.extend(reversed(item))
        elif isinstance(item, dict) and "Offset" not in item:
            yield item
            if item.get("Type") != stop_at:
                pending.extend(reversed(item.values()))


def substitutions(tree: Any) -> int:
    return sum(node.get("Type") == "CmdSubst" for node in walk(tree, "CmdSubst"))


def command(statement: Node) -> Node:
    return statement.get("Cmd") or {}


class Script:
    def __init__(self, source: bytes) -> None:
        self.source = source

    def text(self, node: Node) -> str:
        return self.source[node["Pos"]["Offset"] : node["End"]["Offset"]].decode()

    def operator(self, node: Node) -> str:
        """Reads the source, because the numbers of operators differ between versions of shfmt."""
        return self.source[node["OpPos"]["Offset"] :][:2].decode().strip() if "OpPos" in node else ""

    def findings(self, tree: Node) -> Findings:
        for node in walk(tree):
            if node.get("Type") == "FuncDecl" and self.text(node["Name"]) in FUNCTIONS:
                yield node, f"the library already defines {self.text(node['Name'])}; use it, or choose another name"
            if node.get("Type") == "CallExpr" and node.get("Args"):
                yield from self.arity(node["Args"])
                yield from self.hidden_status(node["Args"])
            if self.accepts_no_output(node):
                yield node, USE_CONDITION
            for statement in self.after_failure(node):
                words = command(statement).get("Args")
                if words and "Parts" in words[0] and self.text(words[0]) in CHECKS and not substitutions(words):
                    yield statement, "this check would get the status of the previous command; use if or refused for that command"

    def arity(self, words: list[Node]) -> Findings:
        name, *arguments = map(self.text, words)
        if name not in PARAMETERS:
            return
        parameters = PARAMETERS[name]
        too_few = len(arguments) < sum(not parameter.startswith("[") for parameter in parameters)
        too_many = len(arguments) > len(parameters) and "..." not in "".join(parameters)
        expands = any(re.fullmatch(r'"\$(@|\{(@|\w+\[@\]).*\})"', argument) for argument in arguments)
        if too_many or (too_few and not expands):
            yield words[0], f"wrong number of arguments; use {' '.join([name, *parameters])}"
        elif parameters[-1:] == ["COMMAND..."] and not too_few:
            yield from self.arity(words[len(parameters) :])

    def hidden_status(self, words: list[Node]) -> Findings:
        if self.text(words[0]) not in CHECKS:
            return
        if substitutions(words[2:]) > 1 or any(node.get("Type") == "ProcSubst" for node in walk(words[2:])):
            yield words[0], "a check sees the status of only one command; assign the output of the others to variables first"
        if any(self.operator(node) == "||" and self.text(node["Y"]) in (":", "true") for node in walk(words[2:])):
            yield words[0], "this check discards the status of its command; use matching instead of grep"

    def accepts_no_output(self, node: Node) -> bool:
        """Returns whether the node is a negated pipeline, or a test that the empty output of a failed command satisfies."""
        if node.get("Negated"):
            return self.operator(command(node)) == "|"
        if node.get("Type") in ("UnaryTest", "BinaryTest"):
            operator, operands = self.operator(node), [node[side] for side in "XY" if side in node]
        elif node.get("Type") == "CallExpr" and len(node.get("Args") or []) in (4, 5) and self.text(node["Args"][0]) == "[":
            operands = node["Args"][1:-1]
            operator = self.text(operands.pop(-2))
        else:
            return False
        expected = self.text(operands[-1]).strip("'\"")
        counts_zero = expected == "0" and any(self.operator(part) == "|" for part in walk(operands))
        expects_nothing = operator in ("=", "==", "-eq") and (expected == "" or counts_zero)
        return substitutions(operands) > 0 and (operator in ("-z", "!=") or expects_nothing)

    def after_failure(self, node: Node) -> Iterator[Node]:
        """Yields the statements of a node that can run directly after a failed command, despite set -e."""
        for block in ("Stmts", "Then", "Do"):
            statements = node.get(block) or []
            yield from (second for first, second in zip(statements, statements[1:]) if self.may_fail(first))
        if node.get("Type") == "BinaryCmd" and self.operator(node) == "||":
            yield (command(node["Y"]).get("Stmts") or [node["Y"]])[0]
        if node.get("Else") and not node["Else"].get("Cond"):
            yield node["Else"]["Then"][0]
        if node.get("Until"):
            yield node["Do"][0]

    def may_fail(self, statement: Node) -> bool:
        node = command(statement)
        body = node.get("Do") or node.get("Then") or node.get("Stmts")
        return bool(statement.get("Negated") or self.operator(node) == "&&" or (body and self.may_fail(body[-1])))


def main(paths: list[str]) -> int:
    status = 0
    for path in paths:
        source = Path(path).read_bytes()
        tree = json.loads(subprocess.check_output(["shfmt", "-ln", "bash", "-tojson", "-filename", path], input=source))
        for node, message in sorted(Script(source).findings(tree), key=lambda finding: int(finding[0]["Pos"]["Offset"])):
            print(f"{path}:{node['Pos']['Line']}: {message}")
            status = 1
    return status


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
