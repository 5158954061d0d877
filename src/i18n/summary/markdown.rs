//! A [`RunReport`] as Markdown. Users' names can appear in any text, so all text is escaped.

use super::{FindingReport, GroupReport, RemedyReport, RunReport, SummaryText};
use crate::explain::PageText;
use crate::{Locale, clock};

impl RunReport {
    /// Formats the report as GitHub Flavored Markdown. `locale` is the report's language.
    pub fn markdown(&self, locale: Locale) -> String {
        let mut document =
            Document { blocks: Vec::new(), locale, names: &self.names_with_backticks };
        let text = SummaryText(locale);
        document.push(format!("# {}", escape(&self.title)));
        match &self.verdicts[..] {
            [verdict] => document.push(format!("**{}**", escape(verdict))),
            verdicts => {
                let runs = self.columns.iter().zip(verdicts);
                let items: Vec<_> =
                    runs.map(|(name, verdict)| document.labelled(name, verdict)).collect();
                document.list(items.into_iter());
            }
        }
        self.answer.iter().for_each(|line| document.push(document.prose(line)));
        document.push(escape(self.outlook.as_deref().unwrap_or_default()));
        self.order.iter().for_each(|order| document.push(escape(&order.paragraph(locale))));
        document.push(escape(&self.scope));
        document.push(document.prose(&self.about));
        self.changes.iter().for_each(|change| document.push(document.prose(change)));
        if let Some(plan) = &self.plan {
            let heading = if plan.steps.len() > 1 { text.plans() } else { text.plan() };
            document.push(format!("## {heading}"));
            plan.steps.iter().for_each(|step| document.remedy(step));
            document.push(document.labelled(text.measured(), &plan.measured));
        }
        if !self.groups.is_empty() {
            document.push(format!("## {}", text.figures()));
        }
        self.groups.iter().for_each(|group| document.table(group, &self.columns));
        if let Some(findings) = &self.findings {
            document.push(format!("## {}", text.findings()));
            if findings.is_empty() {
                document.push(escape(&self.without_findings));
            }
            (1..).zip(findings).for_each(|(number, finding)| document.finding(number, finding));
            self.further_notes().for_each(|note| document.push(escape(note)));
        }
        document.push(format!("*{}*", text.simulated()));
        document.blocks.join("\n\n") + "\n"
    }
}

/// The blocks of a document, which blank lines will separate.
struct Document<'a> {
    /// The names whose backticks do not mark code.
    names: &'a [String],
    blocks: Vec<String>,
    locale: Locale,
}

impl Document<'_> {
    fn prose(&self, text: &str) -> String {
        let hide =
            |text: String, name: &String| text.replace(name, &name.replace('`', LITERAL_BACKTICK));
        prose(&self.names.iter().fold(text.replace(LITERAL_BACKTICK, " "), hide))
    }

    fn labelled(&self, label: &str, text: &str) -> String {
        PageText(self.locale).labelled(&format!("**{}**", escape(label)), &self.prose(text))
    }

    fn push(&mut self, block: String) {
        self.blocks.extend(Some(block).filter(|block| !block.is_empty()));
    }

    fn list(&mut self, items: impl Iterator<Item = String>) {
        self.push(items.map(|item| format!("- {item}")).collect::<Vec<_>>().join("\n"));
    }

    fn table(&mut self, group: &GroupReport, columns: &[String]) {
        let line = |first: &str, rest: &[String]| {
            let cells: Vec<String> = rest.iter().map(|cell| escape(cell)).collect();
            format!("| {} | {} |", escape(first), cells.join(" | "))
        };
        let head = line(SummaryText(self.locale).figure(), columns);
        let rule = format!("|---|{}", "---:|".repeat(columns.len()));
        let rows = group.rows.iter().map(|row| line(&row.label, &row.values));
        self.push(format!("### {}", escape(&group.name)));
        self.push([head, rule].into_iter().chain(rows).collect::<Vec<_>>().join("\n"));
    }

    fn finding(&mut self, number: u32, finding: &FindingReport) {
        let (text, page) = (SummaryText(self.locale), PageText(self.locale));
        let title = self.prose(&finding.title);
        let title = finding
            .total
            .as_ref()
            .map(|total| page.sourced(&title, &escape(total)))
            .unwrap_or(title);
        self.push(format!("### {number}. {title}"));
        self.push(self.labelled(text.example(), &finding.example));
        let facts = finding
            .evidence
            .iter()
            .map(|fact| format!("{} {}", clock(fact.at_ms), self.prose(&fact.text)));
        let evidence: Vec<String> =
            facts.chain(finding.checks.iter().map(|check| self.prose(check))).collect();
        if !evidence.is_empty() {
            self.push(format!("#### {}", page.evidence()));
            self.list(evidence.into_iter());
        }
        if finding.no_remedy.is_some() || !finding.remedies.is_empty() {
            self.push(format!("#### {}", text.production()));
        }
        self.push(self.prose(finding.no_remedy.as_deref().unwrap_or_default()));
        finding.remedies.iter().for_each(|remedy| self.remedy(remedy));
    }

    fn remedy(&mut self, remedy: &RemedyReport) {
        let (text, locale) = (SummaryText(self.locale), self.locale);
        let setting = self.labelled(text.setting(), &remedy.setting);
        let above = remedy.is_repeated.then(|| PageText(locale).sourced(&setting, text.as_above()));
        self.push(above.unwrap_or(setting));

        let notes = [(text.measured(), &remedy.measured), (text.trade_off(), &remedy.trade_off)];
        let notes = notes.iter().filter_map(|(label, note)| Some((label, note.as_ref()?)));
        let notes: Vec<_> = notes.map(|(label, note)| self.labelled(label, note)).collect();
        self.list(notes.into_iter());

        if let Some((label, code)) = &remedy.code {
            let longest_run = code.split(|c| c != '`').map(str::len).max().unwrap_or(0);
            let fence = "`".repeat(3.max(longest_run + 1));
            let language = match label.as_str() {
                "Java" => "java",
                "mqadmin" => "sh",
                _ => "text",
            };
            self.push(format!("{fence}{language}\n{code}\n{fence}"));
        }
    }
}

/// Stands for a backtick in a name while [`prose`] looks for code. No name has a control character.
const LITERAL_BACKTICK: &str = "\u{1}";

/// Escapes text in which pairs of backticks mark code.
fn prose(text: &str) -> String {
    let mut out = String::new();
    let (mut rest, plain) = (text, |text: &str| escape(&text.replace(LITERAL_BACKTICK, "`")));
    while let Some((before, after)) = rest.split_once('`') {
        let Some((code, after)) = after.split_once('`') else { break };
        out.push_str(&plain(before));
        if !code.is_empty() {
            // Two adjacent backticks would be read as another kind of delimiter.
            let gap = if out.ends_with('`') { " " } else { "" };
            let count = code.matches(LITERAL_BACKTICK).count();
            let (fence, pad) = ("`".repeat(count + 1), if count > 0 { " " } else { "" });
            let code = code.replace(LITERAL_BACKTICK, "`").replace(char::is_control, " ");
            out.push_str(&format!("{gap}{fence}{pad}{code}{pad}{fence}"));
        }
        rest = after;
    }
    out + &plain(rest)
}

/// Escapes everything that Markdown would read as formatting, HTML, a list or a link.
fn escape(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for (index, c) in text.char_indices() {
        let (before, after) = (&text[..index], &text[index + c.len_utf8()..]);
        let ends_number =
            || before.bytes().all(|byte| byte.is_ascii_digit()) && after.starts_with(' ');
        let is_markup = match c {
            '\\' | '`' | '*' | '_' | '[' | ']' | '<' | '>' | '&' | '|' | '~' | '#' | '$' | '@' => {
                true
            }
            '-' | '+' => before.is_empty(),
            ':' => after.starts_with("//"),
            '.' => before.ends_with("www") || ends_number(),
            ')' => ends_number(),
            _ => false,
        };
        if is_markup {
            out.push('\\');
        }
        out.push(if c.is_control() { ' ' } else { c });
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn markup_is_escaped_and_ordinary_text_is_not() {
        assert_eq!(escape("<b>*a*|[x](y)\n# &"), r"\<b\>\*a\*\|\[x\](y) \# \&");
        assert_eq!(escape("- https://a.b www.c.d"), r"\- https\://a.b www\.c.d");
        assert_eq!(escape("1. first"), r"1\. first");
        assert_eq!(escape("52.4 s at 00:03.100 (kill -9)."), "52.4 s at 00:03.100 (kill -9).");
    }

    #[test]
    fn only_paired_backticks_make_code() {
        assert_eq!(prose("set `a_b` in <g> `"), r"set `a_b` in \<g\> \`");
        assert_eq!(prose("`a``<b>` ``"), "`a` `<b>` ");
    }
}
