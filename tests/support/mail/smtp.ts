import { createServer, type Socket } from 'node:net'
import { createServer as createSecureServer } from 'node:tls'

/** What the server says. `null` closes the connection instead, and `undefined` leaves the client waiting. */
type Reply = string | null | undefined

/**
 * The server's replies to a login, a sender, a recipient, and the end of a message. A function decides by the recipient's
 * address and the message.
 */
export type SmtpReplies = Record<
  'login' | 'sender' | 'recipient' | 'message',
  Reply | ((recipient: string, message: string) => Reply)
>

/** A minimal mail server with the messages that it received. `replies` can be changed while it runs. */
export type SmtpServer = {
  url: string
  replies: SmtpReplies
  messages: string[]
  /** The name in each EHLO. */
  greetings: string[]
  /** How many connections were opened. */
  connections(): number
  /** Closes all connections without a word, as a restart does. */
  hangUp(): void
  close(): Promise<void>
}

/**
 * Starts a mail server that accepts everything by default (the subset of RFC 5321 that nodemailer uses).
 * @param options.port - reuses the port of an earlier server
 * @param options.tls - implicit TLS with this certificate
 */
export async function startSmtp(
  options: { port?: number; tls?: { key: string; cert: string } } = {},
): Promise<SmtpServer> {
  const replies: SmtpReplies = {
    login: '235 welcome',
    sender: '250 fine',
    recipient: '250 known',
    message: '250 taken',
  }
  const messages: string[] = []
  const greetings: string[] = []
  const sockets = new Set<Socket>()
  const talk = (socket: Socket) => {
    sockets.add(socket)
    converse(socket, replies, messages, greetings)
  }
  const hangUp = () => {
    for (const socket of sockets) socket.destroy()
  }
  const server = options.tls ? createSecureServer(options.tls, talk) : createServer(talk)
  await new Promise<void>((resolve) => server.listen(options.port ?? 0, '127.0.0.1', resolve))
  const address = server.address()
  if (address === null || typeof address === 'string') throw new Error('The mail server has no port.')
  return {
    url: `smtp${options.tls ? 's' : ''}://user:secret@127.0.0.1:${address.port}`,
    replies,
    messages,
    greetings,
    connections: () => sockets.size,
    hangUp,
    close: () =>
      new Promise((resolve) => {
        hangUp()
        server.close(() => resolve())
      }),
  }
}

function converse(socket: Socket, replies: SmtpReplies, messages: string[], greetings: string[]): void {
  let unread = ''
  let inMessage = false
  let recipient = ''
  const say = (line: Reply) => {
    if (line === null) socket.destroy()
    else if (line !== undefined) socket.write(`${line}\r\n`)
  }
  const replyOf = (what: keyof SmtpReplies, message = '') => {
    const reply = replies[what]
    return typeof reply === 'function' ? reply(recipient, message) : reply
  }
  const answers: [RegExp, () => Reply][] = [
    [/^EHLO/i, () => '250-here\r\n250 AUTH PLAIN'],
    [/^AUTH/i, () => replyOf('login')],
    [/^MAIL/i, () => replyOf('sender')],
    [/^RCPT/i, () => replyOf('recipient')],
    [/^DATA/i, () => '354 go on'],
    [/^QUIT/i, () => '221 bye'],
  ]
  socket.on('error', () => socket.destroy())
  socket.on('data', (bytes) => {
    unread += bytes.toString('utf8')
    for (;;) {
      const end = unread.indexOf(inMessage ? '\r\n.\r\n' : '\r\n')
      if (end < 0) return
      const text = unread.slice(0, end)
      unread = unread.slice(end + (inMessage ? 5 : 2))
      if (inMessage) {
        inMessage = false
        messages.push(text)
        say(replyOf('message', text))
      } else {
        if (text.startsWith('EHLO ')) greetings.push(text.slice('EHLO '.length))
        inMessage = /^DATA/i.test(text)
        recipient = /^RCPT TO:<([^>]*)>/i.exec(text)?.[1] ?? recipient
        const answer = answers.find(([command]) => command.test(text))?.[1]
        say(answer ? answer() : '250 fine')
      }
    }
  })
  say('220 here')
}
