// Applies the language and theme before the first paint, and decides whether the loading screen
// shows the opening scene. Mirrors src/page/app/settings.rs and src/page/app/welcome.rs.
{
  const query = new URLSearchParams(location.search);
  const isEmbedded = query.has('embed');

  /** @param {string} name */
  const stored = (name) => {
    try {
      return localStorage.getItem(`lockstep.${name}`);
    } catch {
      return null;
    }
  };

  const root = document.documentElement;
  const language = (isEmbedded ? query.get('lang') : stored('locale')) ?? navigator.language;
  root.lang = /^zh/i.test(language) ? 'zh-CN' : 'en';
  const theme = isEmbedded ? query.get('theme') : stored('theme');
  if (theme === 'light' || theme === 'dark') root.dataset.theme = theme;
  // An embedded player, a link or a later visit opens something other than the first screen.
  const isFirstVisit = !location.hash && stored('welcomed') === null && !stored('progress');
  root.toggleAttribute('data-plain-loading', isEmbedded || !(isFirstVisit || location.hash === '#welcome'));
  root.toggleAttribute('data-embedded', isEmbedded);
}
