"""Cuts InterVariable.woff2 down to the page's type: python3 subset.py InterVariable.woff2"""

import sys

from fontTools import subset
from fontTools.ttLib import TTFont
from fontTools.varLib.instancer import instantiateVariableFont

LETTERS = "20-7E,A0,B2,B3,B7,D7,E9,2009,2013,2026,2039,203A,2190,2192,2212,2264"

font = TTFont(sys.argv[1])
# Tabular figures as the only ones: every `font` shorthand would switch the feature off.
tabular = {code: font.getBestCmap()[code] + ".tf" for code in map(ord, "0123456789")}
for table in font["cmap"].tables:
    table.cmap.update(tabular)
cutter = subset.Subsetter(subset.Options(layout_features=["kern"]))
cutter.populate(unicodes=subset.parse_unicodes(LETTERS))
cutter.subset(font)
instantiateVariableFont(font, {"opsz": 14, "wght": (400, 700)}).save("inter.woff2")
