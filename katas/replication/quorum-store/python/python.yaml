names:
  Request.1: GetRequest
  Request.2: PutRequest
  Request.3: LocalRequest
  Reply.1: ValueReply
  Reply.2: OkReply
  Reply.3: ErrorReply
