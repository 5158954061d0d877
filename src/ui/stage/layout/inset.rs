//! An inset: extra room next to the consumers, for content that is not part of the stage's view
//! model. It is below the consumers' cards or, on a phone, below the lanes.

use super::{Density, Layout, Rect};

impl Layout {
    /// Returns the top edge and the horizontal extent of the inset; `None` if the layout draws no
    /// consumers.
    pub(crate) fn inset(&self) -> Option<Rect> {
        match self.density {
            Density::Strips => None,
            Density::Phone => {
                self.lanes.last().map(|lane| Rect { y: lane.bottom(), h: 0.0, ..*lane })
            }
            _ => Some(Rect { y: self.side.cards_end, h: 0.0, ..self.cards }),
        }
    }

    /// Moves everything below the inset down, so that it is `height` high.
    pub(crate) fn with_inset(mut self, height: f64) -> Self {
        let Some(inset) = self.inset().filter(|_| height > 0.0) else { return self };
        let mut moved: Vec<&mut Rect> = self.tray.iter_mut().collect();
        if self.density == Density::Phone {
            self.height += height;
            let single = [&mut self.routing, &mut self.senders, &mut self.halves, &mut self.shelf];
            moved.extend(single.into_iter().flatten().chain(&mut self.folded));
        }
        for group in &mut self.side.others {
            group.name_y += height;
            moved.extend(&mut group.members);
        }
        let mut end = inset.y + height;
        for rect in moved {
            rect.y += height;
            end = end.max(rect.bottom());
        }
        self.height = self.height.max(end + 8.0);
        self
    }
}
