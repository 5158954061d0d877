//! The releases of the starter and the binder that behave differently, and the ones that a
//! project's build files name.

use crate::reader::Reader;
use crate::source::{Format, Input};

/// A range of releases of the Spring Cloud Alibaba binder.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Binder {
    /// It has other keys, and sends asynchronously by default.
    Old,
    New,
    /// Like [`Self::New`], and passes `maxReconsumeTimes`, whose default is 0.
    WithLimit,
}

/// A range of releases of rocketmq-spring.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Starter {
    /// `consumeThreadMax` also lowers the thread count.
    Early,
    /// `consumeThreadMax` is ignored.
    Middle,
    /// `consumeThreadMax` must not be below the thread count.
    Late,
}

const STARTERS: [(&str, Starter); 3] = [
    ("before-2.2.2", Starter::Early),
    ("2.2.2-to-2.2.3", Starter::Middle),
    ("2.3.0-or-later", Starter::Late),
];
const BINDERS: [(&str, Binder); 3] = [
    ("2.2.7-or-later", Binder::New),
    ("with-retry-limit", Binder::WithLimit),
    ("before-2.2.7", Binder::Old),
];

/// The build files, each with its module.
pub(super) struct Releases<'a>(Vec<(&'a str, Build<'a>)>);

enum Build<'a> {
    Maven(roxmltree::Document<'a>),
    Gradle(&'a str),
}

fn child<'a>(node: roxmltree::Node<'a, '_>, name: &str) -> Option<&'a str> {
    node.children().find(|child| child.has_tag_name(name))?.text().map(str::trim)
}

impl Build<'_> {
    fn version(&self, artifact: &str) -> Option<&str> {
        match self {
            Self::Maven(pom) => {
                let mut all =
                    pom.descendants().filter(|node| child(*node, "artifactId") == Some(artifact));
                all.find_map(|node| child(node, "version"))
            }
            Self::Gradle(text) => {
                text.split_once(&format!(":{artifact}:"))?.1.split(['"', '\'']).next()
            }
        }
    }

    fn property(&self, name: &str) -> Option<&str> {
        let Self::Maven(pom) = self else { return None };
        child(pom.root_element().children().find(|node| node.has_tag_name("properties"))?, name)
    }
}

impl<'a> Releases<'a> {
    pub(super) fn of(inputs: &'a [Input<'a>]) -> Self {
        let files = inputs.iter().filter(|input| input.format == Format::Build);
        let builds = files.filter_map(|input| {
            let build = if input.file_name.ends_with(".xml") {
                // The parser recurses for each level of nesting.
                let is_shallow = input.text.split('<').try_fold(0_i32, |depth, tag| {
                    let is_start = tag.starts_with(char::is_alphabetic) && !tag.contains("/>");
                    Some(depth + i32::from(is_start) - i32::from(tag.starts_with('/')))
                        .filter(|depth| *depth < 64)
                });
                Build::Maven(
                    is_shallow
                        .and_then(|_| roxmltree::Document::parse(input.text.trim_start()).ok())?,
                )
            } else {
                Build::Gradle(&input.text)
            };
            Some((input.module, build))
        });
        let mut builds: Vec<_> = builds.collect();
        builds.sort_by_key(|(module, _)| std::cmp::Reverse(module.len()));
        Self(builds)
    }

    /// Returns the version that a module, or a directory above it, gives an artifact.
    fn version(&self, module: &str, artifact: &str) -> Option<Vec<u32>> {
        let builds =
            || self.0.iter().filter(|(of, _)| module.starts_with(of)).map(|(_, build)| build);
        let mut version = builds().find_map(|build| build.version(artifact))?;
        if let Some(name) = version.strip_prefix("${").and_then(|rest| rest.strip_suffix('}')) {
            version = builds().find_map(|build| build.property(name))?;
        }
        let numbers: Vec<u32> =
            version.split(['.', '-']).map_while(|part| part.parse().ok()).collect();
        (numbers.len() > 1).then_some(numbers)
    }

    /// Returns the binder of a module, if an answer or a build file gives it. Otherwise it asks.
    pub(super) fn binder(
        &self,
        module: &str,
        likely: Binder,
        reader: &mut Reader<'_>,
    ) -> Option<Binder> {
        let artifacts = [
            "spring-cloud-starter-stream-rocketmq",
            "spring-cloud-stream-binder-rocketmq",
            "spring-cloud-alibaba-dependencies",
        ];
        let version = artifacts.iter().find_map(|artifact| self.version(module, artifact));
        let built = version.and_then(|version| match version[..] {
            [0 | 1, ..] | [2, 0 | 1, ..] | [2, 2, 0..=6, ..] | [2020, ..] | [2021, 1, ..] => {
                Some(Binder::Old)
            }
            [2, 2, 7 | 8, ..] | [2021 | 2022, 0, ..] | [2023, 0, 0 | 1, ..] => Some(Binder::New),
            [2, 2, 9 | 10, ..] | [2023, 0, 3, 2..=u32::MAX, ..] => Some(Binder::WithLimit),
            _ => None,
        });
        let mut choices = BINDERS;
        choices.sort_by_key(|(_, binder)| *binder != likely);
        let words = choices.map(|(word, _)| word);
        if built.is_some() && reader.report.given("binder", &words).is_none() {
            return built;
        }
        reader
            .report
            .ask("binder".into(), reader.text.ask_binder().into(), &words)
            .map(|index| choices[index].1)
    }
}

impl super::Spring<'_> {
    /// Returns the starter of a module, if an answer or a build file gives it.
    pub(crate) fn starter(&self, module: &str, reader: &Reader<'_>) -> Option<Starter> {
        let given = reader.report.given("starter", &STARTERS.map(|(word, _)| word));
        given.map(|index| STARTERS[index].1).or_else(|| {
            Some(match self.releases.version(module, "rocketmq-spring-boot-starter")?[..] {
                [0 | 1, ..] | [2, 0 | 1, ..] | [2, 2, 0 | 1, ..] => Starter::Early,
                [2, 2, ..] => Starter::Middle,
                _ => Starter::Late,
            })
        })
    }

    /// Whether a module's listener annotation has `maxReconsumeTimes`, unless a build file denies it.
    pub(crate) fn has_limit_attribute(&self, module: &str) -> bool {
        let version = self.releases.version(module, "rocketmq-spring-boot-starter");
        version.is_none_or(|version| version[..] >= [2, 2, 1][..])
    }

    /// Like [`Self::starter`], and asks unless a build file gives it.
    pub(crate) fn ask_starter(&self, module: &str, reader: &mut Reader<'_>) -> Option<Starter> {
        let words = STARTERS.map(|(word, _)| word);
        if self.starter(module, reader).is_none()
            || reader.report.given("starter", &words).is_some()
        {
            reader.report.ask("starter".into(), reader.text.ask_starter().into(), &words);
        }
        self.starter(module, reader)
    }
}
