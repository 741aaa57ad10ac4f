package dev.pharos.core.config;

import dev.pharos.core.model.Phrase;
import java.util.List;

/**
 * The reasons for syntax errors that have a translation. A change request stores only the English
 * reason, so the translation is found by comparing that reason with these templates.
 */
final class SyntaxReasons {
    static final List<Phrase> ALL =
            List.of(
                    // The reasons that Pharos writes itself.
                    new Phrase(
                            "details are hidden because the content is secret", "内容属于机密，因此不显示详情"),
                    new Phrase("the encoding {name} is unknown", "无法识别编码 {name}"),
                    new Phrase(
                            "\\u needs four hexadecimal digits; for a literal backslash, write"
                                    + " \\\\",
                            "\\u 后面必须是四位十六进制数字；如果要表示反斜杠本身，请写成 \\\\"),
                    new Phrase(
                            "the text is too long for the syntax check: it has more than {max}"
                                    + " characters",
                            "文本超过 {max} 个字符，无法检查语法"),
                    new Phrase(
                            "this line is too long for the syntax check: it has more than {max}"
                                    + " characters",
                            "该行超过 {max} 个字符，无法检查语法"),
                    new Phrase("the key {key} appears twice", "键 {key} 重复出现"),
                    new Phrase("a tab is not allowed here; use spaces", "此处不能使用制表符，请改用空格"),
                    new Phrase("the character {code} is not allowed", "不允许使用字符 {code}"),
                    new Phrase(
                            "the YAML has more than {max} levels of nesting", "YAML 的嵌套超过 {max} 层"),
                    new Phrase(
                            "no anchor is named {name}; YAML reads a value that starts with * as a"
                                    + " reference to an anchor. If you mean plain text, put the"
                                    + " value in quotes",
                            "没有名为 {name} 的锚点；YAML 会把以 * 开头的值当作对锚点的引用。如果这是普通文本，请加上引号"),
                    new Phrase("the anchor {name} contains itself", "锚点 {name} 包含了自身"),
                    new Phrase("the aliases expand to more than {max} values", "别名展开后超过 {max} 个值"),
                    new Phrase(
                            "the value is not a valid {type}; put it in quotes",
                            "该值不是有效的 {type}，请加上引号"),
                    new Phrase(
                            "YAML 1.1 reads this key as a number, a boolean or another non-text"
                                    + " value, so Spring cannot load it; put the key in quotes",
                            "YAML 1.1 会把该键当作数字、布尔值或其他非文本值，导致 Spring 无法加载；请给键加上引号"),
                    new Phrase("expected an object or an array", "此处应为对象或数组"),
                    new Phrase(
                            "unexpected text after the end of the JSON value", "JSON 值结束后还有多余的文本"),
                    new Phrase(
                            "the JSON object contains no values, and Spring Cloud Alibaba cannot"
                                    + " load such an object",
                            "JSON 对象中没有任何值，Spring Cloud Alibaba 无法加载这样的对象"),
                    // The most common reasons of SnakeYAML.
                    new Phrase(
                            "mapping values are not allowed here", "此处不能出现键值对；请检查缩进，或给含有冒号的值加上引号"),
                    new Phrase("sequence entries are not allowed here", "此处不能出现列表项；请检查缩进"),
                    new Phrase("could not find expected ':'", "键后面缺少冒号，或冒号后面缺少空格"),
                    new Phrase("found unexpected end of stream", "文本意外结束；请检查引号是否成对"),
                    new Phrase("expected <block end>, but found …", "缩进不一致，或值后面有多余的内容"),
                    new Phrase("expected ',' or ']', but got …", "缺少逗号或右方括号"),
                    new Phrase("expected ',' or '}', but got …", "缺少逗号或右花括号"),
                    new Phrase("expected the node content, but found …", "此处缺少值"),
                    new Phrase(
                            "found character {character} that cannot start any token. …",
                            "值不能以字符 {character} 开头，请加上引号"),
                    new Phrase(
                            "found unknown escape character {character}", "无法识别转义字符 {character}"),
                    // The most common reasons of Jackson.
                    new Phrase(
                            "Unexpected character ({character} (code {code})): was expecting"
                                    + " double-quote to start field name",
                            "此处应为用双引号括起的字段名，却出现了 {character}（字符编码 {code}）"),
                    new Phrase(
                            "Unexpected character ({character} (code {code})): was expecting comma"
                                    + " to separate Object entries",
                            "字段之间应有逗号，却出现了 {character}（字符编码 {code}）"),
                    new Phrase(
                            "Unexpected character ({character} (code {code})): was expecting comma"
                                    + " to separate Array entries",
                            "数组元素之间应有逗号，却出现了 {character}（字符编码 {code}）"),
                    new Phrase(
                            "Unexpected character ({character} (code {code})): was expecting a"
                                    + " colon to separate field name and value",
                            "字段名后面应有冒号，却出现了 {character}（字符编码 {code}）"),
                    new Phrase(
                            "Unexpected character ({character} (code {code})): expected a …",
                            "此处应为值，却出现了 {character}（字符编码 {code}）"),
                    new Phrase(
                            "Unexpected close marker {found}: expected {expected}",
                            "括号不匹配：应为 {expected}，却出现了 {found}"),
                    new Phrase("Unexpected end-of-input…", "文本意外结束；请检查括号和引号是否成对"),
                    new Phrase(
                            "Unrecognized token {token}: was expecting …",
                            "无法识别 {token}；字符串必须用双引号括起"),
                    // The most common reasons of the XML parser.
                    new Phrase(
                            "The element type \"{name}\" must be terminated by the matching end-tag"
                                    + " \"{tag}\".",
                            "元素 {name} 缺少结束标签 {tag}"),
                    new Phrase(
                            "XML document structures must start and end within the same entity.",
                            "文本意外结束；请检查是否缺少结束标签"),
                    new Phrase("Premature end of file.", "文本意外结束"),
                    new Phrase("Content is not allowed in prolog.", "根元素之前不能有文本"),
                    new Phrase("Content is not allowed in trailing section.", "根元素之后不能有文本"),
                    new Phrase(
                            "The markup in the document following the root element must be"
                                    + " well-formed.",
                            "根元素之后有多余的标签"),
                    new Phrase(
                            "The reference to entity \"{name}\" must end with the ';' delimiter.",
                            "实体引用 {name} 缺少分号；如果要表示 & 本身，请写成 &amp;"),
                    new Phrase(
                            "The entity name must immediately follow the '&' in the entity"
                                    + " reference.",
                            "& 后面缺少实体名；如果要表示 & 本身，请写成 &amp;"));

    private SyntaxReasons() {}
}
