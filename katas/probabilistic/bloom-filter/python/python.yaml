floats: [false_positive_rate]
