//! `lockstep import`: makes a scenario from code, configuration files and `mqadmin` output.

use clap::{ArgAction, ArgMatches, Command};
use lockstep_i18n::cli::CliText;
use lockstep_i18n::import::ImportText;
use lockstep_import::{import, Entry, Import, Question, Status, MAX_BYTES};
use serde_json::json;

use crate::commands::CommandResult;
use crate::console::Console;
use crate::input::{self, Input};
use crate::report::{write_json, Report};
use crate::{options, Outcome};

pub(crate) fn define(command: Command, text: CliText) -> Command {
    let own = ImportText(text.0);
    command.about(own.about()).after_help(own.details()).args([
        options::file(text).action(ArgAction::Append).help(own.argument()),
        options::valued("answer", "QUESTION=ANSWER", own.option_answer()).action(ArgAction::Append),
        options::json(text),
    ])
}

/// Reads and merges the files, and writes the scenario.
pub(crate) fn run(matches: &ArgMatches, console: &mut Console) -> CommandResult {
    let (inputs, is_json) = (options::inputs(matches, console.text())?, options::is_json(matches));
    let answers = matches.get_many::<String>("answer").into_iter().flatten().map(|word| {
        let (id, answer) = word.rsplit_once('=').unwrap_or((word, ""));
        (id.to_owned(), answer.to_owned())
    });
    let answers: Vec<(String, String)> = answers.collect();
    let mut reports: Vec<Report> = inputs.iter().map(Report::new).collect();
    let texts = inputs
        .iter()
        .zip(&mut reports)
        .map(|(input, report)| input::read_any(input, MAX_BYTES, report, console));
    let texts: Option<Vec<String>> = texts.collect::<Vec<_>>().into_iter().collect();
    let Some(texts) = texts else {
        if is_json {
            write_json(reports, json!({}), console);
        }
        return Ok(Outcome::Unable);
    };
    let result =
        import(&Vec::from_iter(texts.iter().map(String::as_str)), &answers, console.locale);
    let fits = |(id, answer): &&(String, String)| {
        result
            .questions
            .iter()
            .any(|question| question.id == *id && question.choices.contains(answer))
    };
    if let Some((id, answer)) =
        answers.iter().find(|answer| !fits(answer)).filter(|_| result.scenario.is_some())
    {
        write_questions(&result, console);
        return Err(
            ImportText(console.locale).wrong_answer(format!("{id}={answer}").trim_end_matches('='))
        );
    }
    if is_json {
        let entry = |entry: &Entry| {
            let file = entry.input.map(|index| inputs[index].name());
            json!({ "status": entry.status.code(), "file": file, "line": entry.line, "text": entry.text })
        };
        let question = |Question { id, text, choices, answer, is_answered, .. }: &Question| json!({ "id": id, "text": text, "choices": choices, "answer": answer, "answered": is_answered });
        let fields = json!({
            "scenario": result.scenario,
            "values": Vec::from_iter(result.entries.iter().map(entry)),
            "questions": Vec::from_iter(result.questions.iter().map(question)),
        });
        write_json(reports, fields, console);
    } else {
        console.source(result.scenario.as_deref().unwrap_or_default());
        write_entries(&result, &inputs, console);
        write_questions(&result, console);
    }
    let has_error = result.entries.iter().any(|entry| entry.status == Status::Error);
    Ok(if has_error { Outcome::Unable } else { Outcome::Good })
}

/// Writes the entries with the most important last, where a terminal shows them.
fn write_entries(result: &Import, inputs: &[Input], console: &mut Console) {
    for entries in result.entries.chunk_by(|a, b| a.status == b.status).rev() {
        console.err("");
        console.err(entries[0].status.heading(console.locale));
        for Entry { input, line, text, .. } in entries {
            let file = input.map(|index| inputs[index].name() + ":");
            let parts: String =
                file.into_iter().chain(line.map(|line| format!("{line}:"))).collect();
            console.err(&format!("  {}", format!("{parts} {text}").trim_start()));
        }
    }
}

fn write_questions(result: &Import, console: &mut Console) {
    let text = ImportText(console.locale);
    for (index, question) in
        result.questions.iter().filter(|question| !question.is_answered).enumerate()
    {
        if index == 0 {
            console.err("");
            console.err(text.questions());
        }
        console.err(&format!("  {}", question.text));
        console.err(&format!(
            "    {}",
            text.how_to_answer(&question.id, &question.choices.join("|"), &question.answer)
        ));
    }
}
