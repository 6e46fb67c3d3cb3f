names:
  KeyStore.get: Versioned
