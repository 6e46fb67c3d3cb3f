defaults:
  ids: ()
