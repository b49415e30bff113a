// The little of `oidc-provider` that tests use. It comes without types.
declare module 'oidc-provider' {
  type Context = {
    oidc: { client: { clientId: string }; session: { accountId: string }; provider: Provider }
  }

  type Configuration = {
    findAccount: (context: Context, sub: string) => { accountId: string; claims: () => object }
    loadExistingGrant: (context: Context) => Promise<object>
    interactions: { url: (context: Context, interaction: { uid: string }) => string }
    [option: string]: unknown
  }

  export class Provider {
    constructor(issuer: string, configuration: Configuration)
    readonly Grant: new (ids: {
      clientId: string
      accountId: string
    }) => { addOIDCScope(scope: string): void; save(): Promise<string> }
    callback(): import('node:http').RequestListener
    interactionFinished(
      request: import('node:http').IncomingMessage,
      response: import('node:http').ServerResponse,
      result: object,
    ): Promise<void>
  }
}
