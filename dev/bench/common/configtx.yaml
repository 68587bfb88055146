# For the channel's creation and its anchors; beside it lie the organisations' MSP folders.
Organizations:
  - &Org1
    Name: Org1MSP
    ID: Org1MSP
    MSPDir: Org1MSP/msp
    AnchorPeers: [{ Host: peer0.org1.example.com, Port: 7051 }]
    Policies:
      Readers: { Type: Signature, Rule: OR('Org1MSP.member') }
      Writers: { Type: Signature, Rule: OR('Org1MSP.member') }
      Admins: { Type: Signature, Rule: OR('Org1MSP.admin') }
      Endorsement: { Type: Signature, Rule: OR('Org1MSP.peer') }
  - &Org5
    Name: Org5MSP
    ID: Org5MSP
    MSPDir: Org5MSP/msp
    AnchorPeers: [{ Host: bar.org5.example.com, Port: 7051 }]
    Policies:
      Readers: { Type: Signature, Rule: OR('Org5MSP.member') }
      Writers: { Type: Signature, Rule: OR('Org5MSP.member') }
      Admins: { Type: Signature, Rule: OR('Org5MSP.admin') }
      Endorsement: { Type: Signature, Rule: OR('Org5MSP.peer') }
Profiles:
  Channel:
    Consortium: SampleConsortium
    Policies:
      Readers: { Type: ImplicitMeta, Rule: ANY Readers }
      Writers: { Type: ImplicitMeta, Rule: ANY Writers }
      Admins: { Type: ImplicitMeta, Rule: MAJORITY Admins }
    Capabilities: { V2_0: true }
    Application:
      Organizations: [*Org1, *Org5]
      Policies:
        Readers: { Type: ImplicitMeta, Rule: ANY Readers }
        Writers: { Type: ImplicitMeta, Rule: ANY Writers }
        Admins: { Type: ImplicitMeta, Rule: MAJORITY Admins }
        LifecycleEndorsement: { Type: ImplicitMeta, Rule: MAJORITY Endorsement }
        Endorsement: { Type: ImplicitMeta, Rule: MAJORITY Endorsement }
      Capabilities: { V2_5: true }
