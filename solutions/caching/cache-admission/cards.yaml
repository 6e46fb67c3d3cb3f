- id: sudden-burst
  question: A cache admits keys by recent popularity. What happens to a story that has just broken?
  answer: >-
    It misses until its count passes that of a victim, so a short burst may be over before it gets in.
    W-TinyLFU puts a small LRU window in front, which admits everything. A key has to compete only when it
    leaves that window.
  tradeOff: A larger window serves bursts, but takes space from keys with a steady demand.
  source:
    title: Einziger, Friedman and Manes, TinyLFU
    url: https://arxiv.org/abs/1512.00727

- id: hits-or-bytes
  question: You pay for origin bandwidth, not for requests. How do you rank files for an edge disk?
  answer: >-
    Rank them by bytes served for each byte stored. That ratio is simply how many times the file is watched,
    so its size cancels out. Dividing views by size is right only if every miss costs the same.
  tradeOff: Saving bytes favors large popular files, and lets more small requests reach the origin.
  source:
    title: Netflix, Content Popularity for Open Connect
    url: https://medium.com/netflix-techblog/content-popularity-for-open-connect-b86d56f613b

- id: exact-is-too-slow
  question: Why not solve the knapsack exactly for a million files and a disk of 200 TB?
  answer: >-
    The table has a cell for each file and each unit of capacity. Counted in gigabytes, that is 200 billion
    cells. Sorting by value per gigabyte loses at most the value of one file, which hardly matters when the
    disk holds many thousands.
  tradeOff: Sorting scales, but can be far off when one file takes much of the disk.
  source:
    title: cp-algorithms, Knapsack Problem
    url: https://github.com/cp-algorithms/cp-algorithms/blob/0af04ec76de8080b5c6633521fafcb9f6cc585a2/src/dynamic_programming/knapsack.md

- id: nightly-churn
  question: The popularity forecast changes a little every night. Should an edge server always switch to the best plan?
  answer: >-
    No, because each replaced file must be downloaded. Swap only where the extra hits are worth that
    traffic, for example by giving stored titles a bonus. Do it in the hours when the network is quiet.
  tradeOff: Fewer swaps save fill traffic, at a slightly lower hit rate.
  source:
    title: Netflix, Caching Content for Holiday Streaming
    url: http://techblog.netflix.com/2015/12/caching-content-for-holiday-streaming.html
