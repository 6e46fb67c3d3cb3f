floats: [epsilon, delta]
defaults:
  count: 1
example: |
  views = CountMinSketch(epsilon=0.01, delta=0.01, hash=hash32)
  views.add("/home", 900)
  views.add("/about", 100)
  views.total  # 1,000
  views.estimate("/about")  # at least 100, and 99% sure to be at most 110
replace:
  "Odd keys and copies": "Odd keys"
  "`__proto__`, a lone surrogate, or": "a lone surrogate, or"
  "The caller may change the options afterward ([S2](../../../RULES.md)).": ""
  "Remember that a count can exceed 2^31.": ""
