//! The participants' side of a track: their list, and the file that a teacher hosts for them.

use std::rc::Rc;

use yew::prelude::*;

use super::items::Items;
use crate::i18n::tracks::TrackText;
use crate::i18n::{Locale, catalogue};
use crate::teaching::track::Track;
use crate::teaching::track::participants::Delivery;
use crate::web::context::use_teaching;
use crate::web::screens::workbench::panel::prose;
use crate::web::widgets::download::save;

catalogue! {
    ParticipantsText;
    plain {
        link = "Link for participants", "学员链接";
        teachers_link = "Link with speaker notes", "含演讲者备注的链接";
        copy_teachers_link = "Copy with speaker notes", "复制（含演讲者备注）";
        teachers_link_copied = "Copied with speaker notes", "已复制（含演讲者备注）";
        teachers_link_hint = "For another teacher. The other links have no notes or comments.", "供其他讲师使用。其他链接不含备注和注释。";
        includes_notes =
            "Only Copy with speaker notes and Save as file include your notes and comments.",
            "只有“复制（含演讲者备注）”和“保存为文件”带有你的备注和注释。";
        save_file = "Save the file for participants", "保存学员文件";
    }
    with {
        host(file: &str) =
            "The link for participants needs a file for this track. Put `{file}`, which has no notes, beside the page's `index.html`. Do so again whenever this name changes.",
            "这条路线的学员链接要配合一个文件使用。请把 `{file}`（不含备注）上传到页面的 `index.html` 所在目录；文件名变了就要重新上传。";
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct ListProps {
    /// `None` while it is being downloaded.
    pub track: Option<Result<Track, String>>,
    pub locale: Locale,
}

#[component]
pub(super) fn List(ListProps { track, locale }: &ListProps) -> Html {
    let text = TrackText(*locale);
    let missing = use_teaching().state.missing_lesson.map(|title| text.not_loaded(&title));

    let (error, content) = match track {
        None => (None, html! { <p class="muted" role="status">{ text.loading() }</p> }),
        Some(Err(error)) => (Some(error.clone()), Html::default()),
        Some(Ok(track)) => (
            missing,
            html! { <Items track={Rc::new(track.clone())} is_linked=true locale={*locale} /> },
        ),
    };
    html! {<>
        <p class="teaching-error" role="alert">{ error }</p>
        <div class="track-library is-linked is-untimed"><section class="track-details">{ content }</section></div>
    </>}
}

#[derive(PartialEq, Properties)]
pub(super) struct FileProps {
    pub track: Rc<Track>,
    pub locale: Locale,
}

/// Says that the participants' address needs a file, if it does, and saves that.
#[component]
pub(super) fn HostedFile(FileProps { track, locale }: &FileProps) -> Html {
    let text = ParticipantsText(*locale);
    let Delivery::File { name, text: source } = track.delivery(*locale) else {
        return Html::default();
    };

    let advice = prose(&text.host(&name));
    html! {
        <div class="track-hosting">
            <p class="small">{ advice }</p>
            <button class="button" onclick={move |_| save(&name, &source)}>{ text.save_file() }</button>
        </div>
    }
}
